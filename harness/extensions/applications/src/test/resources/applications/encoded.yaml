# The values are compressed, and a second run gives the expected results.
# exit: 0
# says: VALID
name: encoded
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 text_ids.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {value: '{"id": "{uuid}"}', encode: python3 compress.py encode}
  decode: python3 compress.py decode
  expected: fault-free-run
  settle: 2s
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
