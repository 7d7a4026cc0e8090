# A correct copy of orders whose ids are text, such as ORD-17. The template shows where the number is.
# exit: 0
# says: VALID
name: text-ids
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 text_ids.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {value: '{"id": "ORD-{id}"}'}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
