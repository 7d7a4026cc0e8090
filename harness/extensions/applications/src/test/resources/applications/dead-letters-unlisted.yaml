# Orders above 900 are rejected and durably written to orders-dlt, which is not in `writes`. Nothing is dropped.
# exit: 1
# says: set 'dead-letters: orders-dlt'
name: dead-letters-unlisted
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
topics: [{name: orders-dlt, replication-factor: 1}]
workload:
  name: application
  command: python3 dead_letters_unlisted.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
