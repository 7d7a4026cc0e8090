name: defect-kafka-14704
about: >
  A follower must truncate before it updates its high watermark. The leader is isolated from everything but its clients
  and accepts unreplicated writes. A new leader commits other records at the same offsets. The old leader's first fetch
  response has both the diverging epoch and the new high watermark. If it applies the high watermark first
  (KAFKA-14704), consumers that read from it see records that were never committed. The fetch backoff is long enough for
  a reader to observe this.
target: target-broker
racks: [a, b, c]
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
# The followers stay in the ISR, so the leader keeps accepting writes that wait for replication.
properties: {replica.lag.time.max.ms: 20000, replica.fetch.backoff.ms: 3000}
# Short timeouts: retries would write the same records at the same offsets.
workload: {name: follower-read, producers: 8, in-flight: 8, consumers: 2, rate: 400,
           producer: {request.timeout.ms: 1000, delivery.timeout.ms: 1500}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
faults:
  - {id: leader-cut-off, when: {acked: 300}, isolate: leader(orders-0), for: 7s}
expect: valid
