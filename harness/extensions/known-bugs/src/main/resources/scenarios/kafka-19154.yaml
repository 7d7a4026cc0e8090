name: kafka-19154
about: >
  KAFKA-19154. A topic is deleted while the group coordinator fails over, so the group's offsets are not removed. After
  the topic is created again, members of the classic protocol receive the old offsets, and skip the first records.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: group, producers: 2, in-flight: 4, consumers: 2, stay: 0s, rate: 40}
time-limit: 9s
faults:
  - {id: coordinator-down, at: 3s, kill: coordinator(sunder), restart-after: 4s}
  - {id: recreated, at: 3500ms, recreate-topic: orders, for: 2s}
seed: 1
reproduces:
  ticket: KAFKA-19154
  releases: [4.4.0]
  anomalies: [group-skip]
  step: started orders~2-. at offset .*, which the group had not committed
