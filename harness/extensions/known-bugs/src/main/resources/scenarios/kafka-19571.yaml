name: kafka-19571
about: >
  KAFKA-19571. A broker moves a replica to another log directory while the flush of a rolled segment is still queued. Up
  to Kafka 4.1.1, it closes the old log, so the flush fails, and the broker takes a healthy directory offline.
target: kafka:3.9.1
properties: {log.dirs: 'disk-a,disk-b'}
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2, segment.ms: 200}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 40}
time-limit: 4s
faults:
  - {id: late-flushes, at: 1s, stall-threads: {nodes: 2, threads: 'kafka-scheduler-*'}, for: 2s}
  - {id: moves, at: 1300ms, move-replicas: {nodes: 2, partition: orders-0, every: 5s}, for: 1200ms}
seed: 1
reproduces:
  ticket: KAFKA-19571
  releases: [3.9.1]
  unaffected: kafka:4.4.0
  anomalies: [offline-log-dir]
  step: as offline, although no fault had made its disk fail
  error: Error while flushing log
