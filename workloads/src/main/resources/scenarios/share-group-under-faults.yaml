name: share-group-under-faults
about: >
  A share group consumes while one leader is killed and another is paused. Four members acknowledge records one by one,
  release a few, and sometimes leave without acknowledging. Records may come in any order and more than once. An
  acknowledged record must not come again, and none may be skipped.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {share.coordinator.state.topic.num.partitions: 1, group.share.record.lock.duration.ms: 5000, group.share.min.record.lock.duration.ms: 1000}
workload: {name: share, producers: 3, in-flight: 4, consumers: 4, stay: 8s, rate: 300}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 30s
faults:
  - {id: leader-killed, at: 10s, kill: leader(orders-0), restart-after: 4s}
  - {id: leader-paused, after: {fault: leader-killed, delay: 2s}, pause: leader(orders-1), for: 3s}
expect: valid
