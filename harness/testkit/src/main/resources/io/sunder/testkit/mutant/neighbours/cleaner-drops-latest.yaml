name: cleaner-drops-latest
about: A compacted topic with tombstones is cleaned while a follower is away.
brokers: 2
topics: [{name: orders, replicas: [[1, 2]], config: {min.insync.replicas: 1, cleanup.policy: compact, delete.retention.ms: 200}}]
properties: {log.cleaner.backoff.ms: 200}
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20, record-keys: 150, tombstone-percent: 30}
time-limit: 7s
min-acknowledged: 10
seed: 1
faults:
  - {id: cleaner, when: {acked: 40}, clean: {topic: orders, segment: 500ms}, for: 3s}
  - {id: away, when: {acked: 40}, cut: 2-to-1, for: 3s}
