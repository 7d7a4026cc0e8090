# After a restart, the application joins its group and then hangs.
# exit: 1
# says: application-stall
# says: did not advance
name: deadlock
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 deadlock.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {value: '{"id": "ORD-{id}"}'}
  id: $.id
faults:
  - {at: 1s, kill: instance(1), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
