name: kafka-20734-offsets
about: >
  KAFKA-20734 on the offsets topic: the coordinator skips its marker while it has no leader. The transaction's offsets
  stay unstable, so no member that starts on these partitions can fetch them. Affects 4.3.0 to 4.4.0.
target: kafka:4.4.0
properties: {offsets.topic.replication.factor: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, transactors: 1, processing-time: 2s, commits-per-id: 1, abort-percent: 0, rate: 20,
           producer: {delivery.timeout.ms: 5000, transaction.timeout.ms: 6000}}
time-limit: 11s
faults:
  - {id: no-leader, at: 4s, stop: leader(__consumer_offsets-0), restart-after: 4s}
seed: 1
reproduces:
  ticket: KAFKA-20734
  releases: [4.3.1, 4.4.0]
  anomalies: [no-progress, hanging-transaction]
  step: is open in __consumer_offsets-0 .*, although its coordinator will write no marker there
  error: 'Couldn''t find leader endpoint .* likely deleted already'
