name: kafka-commit-within-poll
about: >
  With group.protocol=consumer, the background thread auto-commits records that the poll in progress has not returned
  yet. A crash at that moment would lose them. The members pause within some polls, and fetch the group's offsets.
target: kafka:4.4.0
brokers: 1
topics: [{name: orders, partitions: 2, replication-factor: 1, config: {min.insync.replicas: 1}}]
properties: {group.consumer.min.heartbeat.interval.ms: 100, group.consumer.heartbeat.interval.ms: 100}
workload: {name: group, producers: 1, in-flight: 4, consumers: 2, end-offset-readers: 0, rate: 40, stay: 0s, group-protocols: [consumer], poll-pause: 300ms,
           consumer: {enable.auto.commit: true, auto.commit.interval.ms: 50, max.poll.records: 1}}
time-limit: 8s
seed: 1
reproduces:
  ticket: kafka-commit-within-poll
  releases: [4.4.0]
  anomalies: [group-skip]
  step: returned the committed offset .*, although no member had received
