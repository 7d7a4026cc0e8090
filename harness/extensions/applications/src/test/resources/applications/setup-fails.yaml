# The setup fails.
# exit: 254
# says: the command of 'setup' exited with status 1: syntax error
name: setup-fails
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 text_ids.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {value: '{"id": "ORD-{id}"}'}
  id: $.id
  setup: echo syntax error >&2; exit 1
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
