name: compacted-topic
about: >
  A leader is killed while the log cleaner compacts the topic. Old values may disappear at different times on different
  replicas, but the newest value of every key must stay.
target: kafka:4.4.0
topics:
  - name: orders
    partitions: 2
    replication-factor: 3
    config: {min.insync.replicas: 2, cleanup.policy: compact, segment.ms: 2000, min.cleanable.dirty.ratio: 0.01, min.compaction.lag.ms: 0}
properties: {log.cleaner.backoff.ms: 500}
workload: {name: log, producers: 3, in-flight: 4, consumers: 2, rate: 400, record-keys: 40}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 30s
faults:
  - {id: cleaner, at: 2s, clean: {topic: orders, segment: 2s}, for: 20s}
  - {id: leader-killed, at: 12s, kill: leader(orders-0), restart-after: 4s}
expect: valid
