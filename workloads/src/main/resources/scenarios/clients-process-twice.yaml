name: clients-process-twice
about: >
  Faulty clients: after every second transaction they consume and commit the same records again. This must be reported
  as twice-processed.
target: kafka:4.4.0
topics: [
  {name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}},
  {name: invoices, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: txn, producers: 2, consumers: 1, transactors: 2, rate: 200, misbehave: process-twice}
time-limit: 30s
faults:
  - {id: follower-paused, at: 5s, pause: follower(orders-0), for: 2s}
expect:
  invalid: [twice-processed, nonmonotonic-poll, lost-commit]
