name: kafka-flush-after-deletion
about: >
  A broker deletes the old log of a moved replica while a slow flush of it still runs. The flush fails, and the broker
  takes a healthy directory offline, despite the fix of KAFKA-19571.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b', log.initial.task.delay.ms: 200, log.segment.delete.delay.ms: 1000, background.threads: 10}
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2, segment.ms: 200}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 40}
time-limit: 6s
recovery-limit: 15s
faults:
  # The flushes and the deletion then start together.
  - {id: late-flushes, at: 1300ms, stall-threads: {nodes: 2, threads: 'kafka-scheduler-*'}, for: 3200ms}
  - {id: move, at: 2s, move-replicas: {nodes: 2, partition: orders-0, every: 5s}, for: 1200ms}
  - {id: slow-flushes, at: 4300ms, slow-disk: {nodes: 2, write: 0ms, fsync: 50ms}, for: 1s}
seed: 1
reproduces:
  ticket: kafka-flush-after-deletion
  releases: [4.4.0]
  anomalies: [offline-log-dir]
  step: as offline, although no fault had made its disk fail
  error: Error while flushing log
