name: kafka-full-time-index
about: >
  A follower stops replicating a partition when its time index fills during an append. Broker 3 gets a new disk after
  records were deleted, so its first segment starts in the middle of one of the leader's. The next fetch returns a whole
  segment, whose batches need more index entries than are left.
target: kafka:4.4.0
topics:
  - name: orders
    partitions: 1
    replicas: [[1, 2, 3]]
    config: {min.insync.replicas: 2, segment.index.bytes: 1200, index.interval.bytes: 1}
workload: {name: log, producers: 1, in-flight: 1, consumers: 1, rate: 40}
time-limit: 14s
faults:
  - {id: deleted, when: {acked: 50}, delete-records: {partition: orders-0}, for: 100ms}
  - {id: disk-replaced, when: {acked: 300}, wipe: 3, restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-full-time-index
  releases: [4.4.0]
  anomalies: [no-progress]
  step: neither advanced nor joined the ISR
  error: Attempt to append to a full time index
