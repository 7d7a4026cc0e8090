name: torn-files
about: >
  Two brokers restart in turn with torn or missing indexes, producer snapshots and checkpoints. Log recovery must rebuild
  them, so that no record is lost or duplicated, and no aborted record becomes visible.
target: kafka:4.4.0
properties: {log.initial.task.delay.ms: 100, log.flush.offset.checkpoint.interval.ms: 1000}
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2, segment.ms: 1000}}]
workload: {name: txn, rate: 30}
time-limit: 20s
faults:
  - {id: indexes, at: 4s, tear-files: {nodes: 1, files: indexes}, restart-after: 1s}
  - {id: everything, at: 12s, tear-files: 2, restart-after: 1s}
expect: valid
