name: kafka-segment-counted-twice
about: >
  Size retention runs just after a segment has been uploaded. It counts that segment as both local and remote, and
  deletes records that retention.bytes should keep. No fault is needed.
target: kafka:4.4.0
properties: {remote.log.storage.system.enable: true}
topics:
  - name: orders
    partitions: 4
    config: {min.insync.replicas: 2, remote.storage.enable: true, segment.ms: 1000, retention.bytes: 60000}
workload: {name: log, producers: 1, consumers: 1, rate: 60, record-size: 1000}
time-limit: 12s
seed: 1
reproduces:
  ticket: kafka-segment-counted-twice
  releases: [4.4.0]
  anomalies: [incomplete-isr-member]
  step: nothing entitled it to remove
