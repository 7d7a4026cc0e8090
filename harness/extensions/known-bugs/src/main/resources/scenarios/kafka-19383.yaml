name: kafka-19383
about: >
  KAFKA-19383. A broker receives the deletion of a topic and the creation of its successor at once. The new topic sets
  min.insync.replicas, and Kafka 4.0.0 applies the resulting ClearElrRecord to the deleted topic, which brings it back.
target: kafka:4.0.0
features: {eligible.leader.replicas.version: 1}
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 40}
time-limit: 5s
recovery-limit: 45s
faults:
  - {id: lag, at: 1s, hold: {from: 2, to: 101, api: Fetch, message: request, count: all}, for: 2s}
  - {id: recreated, at: 1600ms, recreate-topic: orders, for: 100ms}
seed: 1
reproduces:
  ticket: KAFKA-19383
  releases: [4.0.0]
  unaffected: kafka:4.4.0
  anomalies: [metadata-divergence]
  step: as present, but the metadata log has it as deleted
