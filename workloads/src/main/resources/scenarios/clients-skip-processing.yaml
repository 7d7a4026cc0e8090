name: clients-skip-processing
about: >
  Faulty clients: after an abort they skip the records of the aborted transaction. This must be reported as
  lost-processing.
target: kafka:4.4.0
topics: [
  {name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}},
  {name: invoices, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: txn, producers: 2, consumers: 1, transactors: 2, rate: 200, abort-percent: 20, misbehave: skip-processing}
time-limit: 30s
faults:
  - {id: follower-paused, at: 5s, pause: follower(orders-0), for: 2s}
expect:
  invalid: [lost-processing, poll-skip, group-skip]
