name: records-deleted
about: >
  The oldest records are deleted on request, in the middle of transactions. The first deletion passes the end of a
  follower's log, so that follower must start again at the leader's log start offset. The second is followed by a crash
  of the leader. No record from the requested offsets on may be missing, and no aborted record may appear.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2, segment.ms: 1000}}]
workload: {name: txn, producers: 1, transactors: 2, consumers: 1, abort-percent: 30, rate: 60}
time-limit: 18s
faults:
  - {id: follower-down, at: 3s, kill: follower(orders-0), restart-after: 6s}
  - {id: all-deleted, at: 8s, delete-records: {topic: orders}, for: 1s}
  - {id: most-deleted, at: 13s, delete-records: {partition: orders-0, keep: 10}, for: 1s}
  - {id: leader-killed, at: 14s, kill: leader(orders-0), restart-after: 2s}
expect: valid
