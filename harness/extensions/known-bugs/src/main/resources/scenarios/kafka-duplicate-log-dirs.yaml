name: kafka-duplicate-log-dirs
about: >
  An fsync of the destination directory fails at the end of a move, between the renames of the future and the current
  log. The broker then exits at every start, because two directories have the partition.
target: kafka:4.4.0
brokers: 1
properties: {log.dirs: 'disk-a,disk-b'}
topics: [{name: orders, partitions: 1, replication-factor: 1}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 40}
time-limit: 6s
recovery-limit: 10s
faults:
  - {id: error, at: 2s, disk-error: {nodes: 1, operation: fsync, files: disk-b}, for: 2s}
  - {id: move, at: 3s, move-replicas: {nodes: 1, every: 1m}, for: 1s}
seed: 1
reproduces:
  ticket: kafka-duplicate-log-dirs
  releases: [4.4.0]
  anomalies: [node-exit]
  step: Duplicate log directories
