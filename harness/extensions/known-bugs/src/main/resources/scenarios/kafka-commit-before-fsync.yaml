name: kafka-commit-before-fsync
about: >
  The only controller advances the high watermark of the metadata log before it has fsynced the records. It loses power
  during the fsync, after the brokers have applied them. The records are lost, and every broker exits.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 8s
recovery-limit: 10s
faults:
  - {id: slow-fsync, at: 2s, slow-disk: {nodes: 101, write: 0ms, fsync: 1s}, for: 2s}
  - {id: power-fails, at: 2700ms, power-loss: 101, restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-commit-before-fsync
  releases: [3.9.1, 4.3.1, 4.4.0]
  anomalies: [node-exit]
  step: The leader requested truncation to offset \d+, which is below the current high watermark
