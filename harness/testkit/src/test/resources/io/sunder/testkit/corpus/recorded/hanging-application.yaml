# ./sunder run FILE
name: hanging-application
about: The application repeats results although it promises not to, and stops at its eighth input.
brokers: 1
topics: [{name: orders, replication-factor: 1}, {name: invoices, replication-factor: 1}]
workload:
  name: application
  command: python3 careless.py hang
  reads: orders
  writes: invoices
  guarantee: exactly-once
  rate: 10
  input: {key: one-key, value: '{"id": {id}, "amount": {random}}'}
  id: $.id
  order: per-key
  duplicates: identical
time-limit: 3s
recovery-limit: 10s
min-acknowledged: 10
expect: invalid
