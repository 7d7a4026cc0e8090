name: kafka-reused-epoch
about: >
  A group coordinator loses the end of its log, and restarts before its registration has expired. It leads again in its
  old epoch, and expires the group's member. That record takes a committed offset in the same epoch, so no truncation
  removes it. The replica then ends within a batch of the next leader, and stops fetching.
target: kafka:4.4.0
# The session timeout is Kafka's default. The other settings keep the checkpoint of flushed offsets current.
properties: {broker.session.timeout.ms: 9000, log.flush.offset.checkpoint.interval.ms: 500, log.initial.task.delay.ms: 200}
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload:
  name: group
  producers: 1
  consumers: 1
  stay: 0s
  rate: 10
  # Each automatic commit is a batch of two records, one for each partition.
  consumer: {session.timeout.ms: 6000, heartbeat.interval.ms: 500, enable.auto.commit: true, auto.commit.interval.ms: 300}
time-limit: 14s
recovery-limit: 45s
faults:
  # The record of the member reaches the disk, but the later commits do not.
  - {id: flushes, at: 500ms, config: {topic: __consumer_offsets, set: {flush.messages: 1}}, for: 1s}
  - {id: coordinator-fails, at: 3s, lose-unflushed: leader(__consumer_offsets-0), restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-reused-epoch
  releases: [4.4.0]
  anomalies: [no-progress]
  step: __consumer_offsets-0 .* neither advanced nor joined the ISR
  error: Unexpected offset in append to __consumer_offsets-0
