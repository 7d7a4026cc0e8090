# Every order is rejected, so the run tests nothing.
# exit: 2
# says: only dead letters
name: only-dead-letters
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 dead_letters_unlisted.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": 999}'}
  id: $.id
  dead-letters: orders-dlt
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
