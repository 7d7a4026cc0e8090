# A counter counts redelivered orders again. It writes running totals to two partitions in turn.
# exit: 2
# says: several partitions have a last result
name: overcount-unkeyed
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 overcount_unkeyed.py
  reads: orders
  writes: invoices
  guarantee: exactly-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
  compare: latest
  expected:
    command: |-
      printf '{"id": "all", "count": %d}\n' "$(wc -l)"
faults:
  - {when: {event: {is: request, api: OffsetCommit, sender: instance(any), nth: 3}}, kill: event(sender), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
