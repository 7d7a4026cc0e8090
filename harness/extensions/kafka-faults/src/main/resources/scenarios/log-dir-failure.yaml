name: log-dir-failure
about: >
  One of two log directories fails on a leader, and later on a follower, whose disk is then replaced. Each broker must
  keep serving its other directory, and catch up after its restart.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b', replica.high.watermark.checkpoint.interval.ms: 500}
topics: [{name: orders, partitions: 4, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 50}
time-limit: 20s
faults:
  - {id: fails, at: 2s, fail-log-dir: leader(orders-0), for: 4s}
  - {id: replaced, at: 13s, fail-log-dir: {nodes: isr-follower(orders-1), replace: true}, for: 4s}
expect: valid
