# A correct outbox: orders are stored before the commit, and a relay publishes them every 30 s.
# exit: 0
# says: VALID
name: slow-outbox
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 slow_outbox.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
