# Keys and values are binary numbers.
# exit: 0
# says: VALID
name: integers
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 text_ids.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {key: '{key}', key-type: long, value: '{id}', value-type: int}
  order: per-key
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
