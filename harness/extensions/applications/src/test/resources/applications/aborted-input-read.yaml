# The application lacks read_committed.
# exit: 1
# says: with read_uncommitted
name: aborted-input-read
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 aborted_input_read.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {value: '{"id": "ORD-{id}"}', aborted-percent: 10}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
