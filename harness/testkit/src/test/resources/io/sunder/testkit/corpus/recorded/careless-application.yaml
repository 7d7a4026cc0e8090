# ./sunder run FILE
name: careless-application
about: The application omits, changes, invents and reorders results.
brokers: 1
topics: [{name: orders, replication-factor: 1}, {name: invoices, replication-factor: 1}]
workload:
  name: application
  command: python3 careless.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  settle: 3s
  rate: 10
  input: {key: one-key, value: '{"id": {id}, "amount": {random}}'}
  id: $.id
  order: per-key
  duplicates: identical
time-limit: 3s
min-acknowledged: 10
expect: invalid
