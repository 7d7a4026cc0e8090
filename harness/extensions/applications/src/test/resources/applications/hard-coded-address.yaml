# A correct copy whose source code names localhost:9092.
# exit: 0
# says: VALID
# says: instance-2 was killed
name: hard-coded-address
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 hard_coded_address.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
  bootstrap: localhost:9092
  instances: 2
faults:
  - {at: 1s, kill: instance(2), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
