name: kafka-read-after-move
about: >
  A leader's replica moves to another log directory while a member of its ISR does not fetch. The high watermark then
  gets a position in a segment of the old log, so a lagging consumer reads uncommitted records.
  An election removes them.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b', replica.lag.time.max.ms: 60000}
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, in-flight: 4, consumers: 1, rate: 20}
time-limit: 14s
faults:
  # The log gets several segments, but its copy will have only one.
  - {id: short-segments, at: 1s, config: {topic: orders, set: {segment.ms: 300}}, for: 2s}
  - {id: consumer-lags, at: 4s, hold: {from: client, to: 1, api: Fetch, message: request, count: all}, for: 4s}
  - {id: third-lags, at: 5s, cut: {from: 3, to: 1}, for: 7s}
  - {id: move, at: 6s, move-replicas: {nodes: 1, partition: orders-0, every: 1m}, for: 1s}
  - {id: third-leads, at: 10s, elect: {partition: orders-0, leader: 3}}
seed: 1
reproduces:
  ticket: kafka-read-after-move
  releases: [3.9.1, 4.4.0]
  anomalies: [premature-commit, vanished-read, nonmonotonic-poll, stale-end-offset, incomplete-isr-member]
  step: to a consumer, although ISR member . lacked
