name: kafka-tiered-producer-state
about: >
  A new replica of a tiered partition deletes the producer snapshot that it has fetched from the remote tier. It does not
  know the transactions that were open at the start of its local log, and does not index their aborts. Once it leads,
  read_committed consumers receive the aborted records.
target: kafka:4.4.0
properties: {remote.log.storage.system.enable: true}
topics:
  - {name: orders, partitions: 2, replication-factor: 2, replicas: [[1, 2], [2, 1]]}
  - name: invoices
    partitions: 3
    replication-factor: 2
    replicas: [[1, 2], [1, 2], [1, 2]]
    config: {min.insync.replicas: 2, remote.storage.enable: true, segment.ms: 5000, local.retention.ms: 1000}
workload:
  name: txn
  in-flight: 4
  producers: 1
  consumers: 1
  rate: 20
  transactors: 2
  sends: 6
  abort-percent: 70
  processing-time: 300ms
time-limit: 10s
min-acknowledged: 20
faults:
  # The first segments are now only in the remote tier, and the second ones are still active.
  - {id: move-0, at: 8s, reassign: {partition: invoices-0, to: [3, 2]}}
  - {id: move-1, at: 8s, reassign: {partition: invoices-1, to: [3, 2]}}
  - {id: move-2, at: 8s, reassign: {partition: invoices-2, to: [3, 2]}}
seed: 2
reproduces:
  ticket: kafka-tiered-producer-state
  releases: [4.4.0]
  anomalies: [G1a]
  step: although its transaction aborted
  error: 'Updated the epoch cache from remote tier'
