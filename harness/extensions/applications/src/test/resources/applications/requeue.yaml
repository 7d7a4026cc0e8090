# The application retries an order by writing an exact copy to its input.
# exit: 0
# says: VALID
name: requeue
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
time-limit: 30s
after-last-heal: 2s
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
workload:
  name: application
  settle: 3s
  command: python3 requeue.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
