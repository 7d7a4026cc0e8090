name: kafka-segment-gap
about: >
  A follower with a slow disk loses power while it has several segments that are not flushed. One of them loses its last
  records, but the next one exists. Log recovery accepts the gap, and the follower rejoins the ISR without those records.
target: kafka:4.4.0
properties: {log.roll.ms: 300}
topics: [{name: orders, partitions: 4, replication-factor: 3, replicas: [[1, 2, 3], [1, 2, 3], [1, 2, 3], [1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 40}
time-limit: 9s
faults:
  - {id: slow-fsync, at: 1s, slow-disk: {nodes: 3, write: 0ms, fsync: 300ms}, for: 2s}
  - {id: power-loss, at: 2500ms, power-loss: 3, restart-after: 1s}
  - {id: third-leads, at: 7s, elect: {partition: orders-0, leader: 3}}
seed: 1
reproduces:
  ticket: kafka-segment-gap
  releases: [4.4.0]
  anomalies: [vanished-read, replica-divergence]
  step: and nothing on replica .*, below both high watermarks
  error: Corruption found in segment
