# The second instance waits for a lock, and connects only after the first has been killed.
# exit: 0
# says: taken for a standby
name: standby
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 standby.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {value: '{"id": "ORD-{id}"}'}
  id: $.id
  instances: 2
faults:
  - {at: 1s, kill: [instance(1), instance(2)], restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
