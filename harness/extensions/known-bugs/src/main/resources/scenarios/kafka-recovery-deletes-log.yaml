name: kafka-recovery-deletes-log
about: >
  All brokers crash, and restart with a full disk. Log recovery cannot write a producer state snapshot, treats that
  IOException as corruption, and deletes the intact segment. Every replica loses the acknowledged records.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 10s
faults:
  - {id: crash, at: 2s, kill: [1, 2, 3], restart-after: 1s}
  - {id: full, at: 2500ms, disk-error: {nodes: [1, 2, 3], files: 'orders-0/*.snapshot', error: no-space}, for: 3s}
seed: 1
reproduces:
  ticket: kafka-recovery-deletes-log
  releases: [4.4.0]
  anomalies: [vanished-read, nonmonotonic-poll]
  step: is now missing
  error: Found invalid offset during recovery. Deleting the corrupt segment
