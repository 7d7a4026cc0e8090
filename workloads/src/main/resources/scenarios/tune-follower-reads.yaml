name: tune-follower-reads
about: >
  How stale are reads from a distant follower (KIP-392)? The consumers read from the replica in their rack, and one of
  these is far from the leader. The outage is their longest wait for an acknowledged record. None may go back.
matrix: {latency: [5ms, 100ms, 1s], acks: [1, all]}
racks: [a, b, c]
properties: {replica.lag.time.max.ms: 5000}
topics: [{name: orders, partitions: 1, config: {min.insync.replicas: 2}}]
workload: {name: follower-read, rate: 20, producer: {acks: matrix(acks)}}
nodes: {far: follower(orders-0)}
faults:
  - wait: {acked: 100}
  - {delay: {from: far, to: leader(orders-0), latency: matrix(latency)}, for: 15s}
  - wait: 5s
