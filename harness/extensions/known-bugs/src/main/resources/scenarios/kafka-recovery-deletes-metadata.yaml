name: kafka-recovery-deletes-metadata
about: >
  All controllers crash, and restart with a full disk. Log recovery cannot write a producer state snapshot, and deletes
  the metadata log of each. The quorum forgets all committed metadata.
target: kafka:4.4.0
brokers: 1
controllers: 3
topics: [{name: orders, partitions: 1, replication-factor: 1}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20, metadata-rate: 10}
time-limit: 8s
recovery-limit: 10s
faults:
  - {id: crash, at: 2s, kill: [101, 102, 103], restart-after: 1s}
  - {id: full, at: 2500ms, disk-error: {nodes: [101, 102, 103], files: '*.snapshot', error: no-space}, for: 2s}
seed: 1
reproduces:
  ticket: kafka-recovery-deletes-log
  releases: [4.4.0]
  anomalies: [lost-write, lost-metadata, node-exit]
  step: lacks the keys
  error: Found invalid offset during recovery. Deleting the corrupt segment
