# Each order must reach both invoices and audit. After a restart, the application writes nothing to audit.
# exit: 1
# says: lost-result
# says: audit: instance 1 fetched
# says: without its result
name: second-output-lost
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 second_output_lost.py
  reads: orders
  writes: [invoices, audit]
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
faults:
  - {at: 1s, kill: instance(1), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
