# One of two instances cannot start again, and the other does all the work.
# exit: 1
# says: application-stall
# says: exited with status 3
name: crash-loop-with-survivor
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 crash_loop_with_survivor.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {value: '{"id": "ORD-{id}"}'}
  id: $.id
  instances: 2
faults:
  - {at: 1s, kill: instance(1), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
