name: kafka-segment-counted-twice-election
about: >
  Size retention runs on a new leader before that has learned of its predecessor's last uploads. It counts those segments
  as both local and remote, and deletes records that retention.bytes should keep. The tasks have Kafka's default interval.
target: kafka:4.4.0
brokers: 2
properties: {remote.log.storage.system.enable: true, remote.log.manager.task.interval.ms: 30000}
topics:
  - name: orders
    partitions: 4
    replication-factor: 2
    config: {min.insync.replicas: 1, remote.storage.enable: true, segment.ms: 500, retention.bytes: 70000}
workload: {name: log, producers: 1, consumers: 1, rate: 40, record-size: 1000}
time-limit: 11s
faults:
  - {id: elections, at: 2s, shuffle-leaders: {topic: orders, every: 2s}, for: 8s}
seed: 1
reproduces:
  ticket: kafka-segment-counted-twice
  releases: [4.4.0]
  anomalies: [incomplete-isr-member]
  step: nothing entitled it to remove
