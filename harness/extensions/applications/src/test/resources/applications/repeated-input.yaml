# The application claims exactly-once, but does not recognize a repeated order.
# exit: 1
# says: duplicate-result
# says: the input was repeated
name: repeated-input
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 text_ids.py
  reads: orders
  writes: invoices
  guarantee: exactly-once
  input: {value: '{"id": "ORD-{id}"}', repeated-percent: 10}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
