name: kafka-17375
about: >
  The segment size of a topic is lowered while a follower lags. With the bug, the follower cannot append a response that
  exceeds the new size, and stops fetching until the next election, even after the size is restored. Affects all releases
  up to 4.4.0. The internal setting of 4.1 and later saves batches of more than 1 MiB.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 30s
after-last-heal: 500ms
recovery-limit: 45s
min-acknowledged: 10
faults:
  - {id: lag, when: {acked: 10}, cut: {from: 3, to: 1}, for: 3s}
  - {when: {injected: lag, delay: 2500ms}, config: {topic: orders, set: {internal.segment.bytes: 500}}, for: 2s}
seed: 1
reproduces:
  ticket: KAFKA-17375
  releases: [4.4.0]
  anomalies: [no-progress]
  step: neither advanced nor joined the ISR
  error: RecordBatchTooLargeException
