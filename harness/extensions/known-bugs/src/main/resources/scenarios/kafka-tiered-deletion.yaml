name: kafka-tiered-deletion
about: >
  A broker that deletes a tiered topic waits for a write that only it can accept. It applies no metadata meanwhile, so
  a partition of another topic, which it was elected to lead, is unavailable.
target: kafka:4.4.0
properties:
  remote.log.storage.system.enable: true
  # The wait ends with this timeout. Kafka's default is two minutes.
  rlmm.config.remote.log.metadata.producer.delivery.timeout.ms: 12000
# Each broker leads a partition of both topics, so it does not matter which one is killed, and which one is elected.
topics:
  - name: archive
    partitions: 3
    replication-factor: 3
    replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]
    config: {min.insync.replicas: 2, remote.storage.enable: true, segment.ms: 1000, local.retention.ms: 300}
  - name: orders
    partitions: 3
    replication-factor: 3
    replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]
    config: {min.insync.replicas: 2}
# Sends to the deleted topic must not delay those to the other.
workload: {name: log, producers: 2, consumers: 1, rate: 30, in-flight: 500, producer: {max.block.ms: 100, delivery.timeout.ms: 3000}}
time-limit: 19s
recovery-limit: 15s
max-unavailable: 6s
faults:
  - {id: leader-killed, at: 4s, kill: leader(__remote_log_metadata-0), restart-after: 10s}
  # The deletion precedes the fencing of the killed broker.
  - {id: deleted, when: {injected: leader-killed, delay: 300ms}, recreate-topic: archive, for: 10s}
seed: 1
reproduces:
  ticket: kafka-tiered-deletion
  releases: [4.4.0]
  anomalies: [unavailable]
  step: acknowledged no send from
