name: kafka-20742
about: >
  KAFKA-20742. Partitions are added to a topic that a share group is reading, and producers write to them at once. The
  group starts them at their end offsets, as if it had just subscribed, and never receives their first records.
  Fixed in 4.4.0.
target: kafka:4.3.1
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: share, producers: 1, in-flight: 4, consumers: 1, stay: 0s, rate: 40, producer: {metadata.max.age.ms: 300}}
time-limit: 12s
faults: [{id: grown, when: {acked: 200}, add-partitions: {topic: orders, to: 4}, for: 1s}]
seed: 1
reproduces:
  ticket: KAFKA-20742
  releases: [4.3.1]
  unaffected: kafka:4.4.0
  anomalies: [group-skip]
  step: returned the committed offset .* for orders-1 .*, although no member had received
