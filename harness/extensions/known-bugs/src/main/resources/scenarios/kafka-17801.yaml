name: kafka-17801
about: >
  KAFKA-17801: a read from the remote tier lists too few aborted transactions, so a read_committed consumer receives
  aborted records. The broker derives the end of the read from the index entry before the fetch offset, not from the
  first batch that it returns. It needs no fault, only fetches that end within a segment. Fixed in 3.9.1.
target: kafka:3.9.0
properties: {remote.log.storage.system.enable: true}
topics:
  - name: orders
    partitions: 1
    replication-factor: 3
    config: {min.insync.replicas: 2, remote.storage.enable: true, segment.ms: 1000, local.retention.ms: 300, index.interval.bytes: 400}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, sends: 1, abort-percent: 50, consumer: {max.partition.fetch.bytes: 400}}
time-limit: 5s
min-acknowledged: 20
seed: 1
reproduces:
  ticket: KAFKA-17801
  releases: [3.9.0]
  unaffected: kafka:3.9.1
  anomalies: [G1a]
  step: although its transaction aborted
