# A redelivered order is invoiced again with another total, because a discount is applied twice.
# exit: 0
# says: duplicated with different content
name: conflicting-duplicates
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 conflicting_duplicates.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
faults:
  - {when: {event: {is: request, api: OffsetCommit, sender: instance(any), nth: 3}}, kill: event(sender), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
