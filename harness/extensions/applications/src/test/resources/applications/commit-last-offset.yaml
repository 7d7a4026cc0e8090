# The application commits the offset of the last record, not the next one. It loses nothing, and all results arrive.
# exit: 0
# says: are behind the results
name: commit-last-offset
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 commit_last_offset.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
