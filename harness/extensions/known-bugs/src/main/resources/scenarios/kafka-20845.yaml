name: kafka-20845
about: >
  KAFKA-20845: the group coordinator reverts a downgrade to the classic protocol in memory, but writes it, if its records
  exceed max.message.bytes before compression. The next coordinator cannot load the group. A long group id makes the records large.
target: kafka:4.3.1
properties: {message.max.bytes: 1200, offsets.topic.compression.codec: 1,
             group.consumer.heartbeat.interval.ms: 200, group.consumer.min.heartbeat.interval.ms: 200,
             group.consumer.session.timeout.ms: 6000, group.consumer.min.session.timeout.ms: 6000}
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2, max.message.bytes: 1000000}}]
workload:
  name: group
  in-flight: 4
  producers: 1
  consumers: 2
  stay: 1s
  rate: 20
  group-protocols: [classic, consumer]
  producer: {delivery.timeout.ms: 5000}
  consumer:
    heartbeat.interval.ms: 200
    group.id: a-group-whose-id-is-part-of-every-key-in-the-offsets-topic-and-is-so-long-that-ten-of-these-keys-do-not-fit-into-one-uncompressed-batch
time-limit: 14s
faults:
  - {id: coordinator-moved, at: 11s, elect: {partition: __consumer_offsets-0, leader: isr-follower(__consumer_offsets-0)}}
seed: 1
reproduces:
  ticket: KAFKA-20845
  releases: [4.3.1]
  anomalies: [no-progress]
  step: received none of the records
  error: Replaying record CoordinatorRecord
