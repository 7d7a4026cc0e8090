# A tenth of the input is aborted, and the application reads only committed records.
# exit: 0
# says: VALID
name: aborted-input
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 text_ids.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {value: '{"id": "ORD-{id}"}', aborted-percent: 10}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
