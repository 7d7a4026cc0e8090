# A correct copy that runs until Enter is pressed, as many samples do.
# exit: 0
# says: VALID
name: exits-at-end-of-stdin
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 exits_at_end_of_stdin.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
