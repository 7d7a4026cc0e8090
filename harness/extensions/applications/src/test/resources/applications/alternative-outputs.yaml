# Each order goes to one of two topics, but the scenario requires it in both.
# exit: 254
# says: If they are alternatives
name: alternative-outputs
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
topics: [{name: orders-dlt, replication-factor: 1}]
workload:
  name: application
  command: python3 dead_letters_unlisted.py
  reads: orders
  writes: [invoices, orders-dlt]
  settle: 2s
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
