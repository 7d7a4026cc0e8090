name: follower-reads-lagging
about: >
  Consumers read from the replica in their rack (KIP-392), and one replica lags. It first fetches slowly, then not at
  all, and leaves the ISR. Its consumers get old data or are sent to the leader. They must not skip a record, go back,
  or see an uncommitted record.
target: kafka:4.4.0
racks: [a, b, c]
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: follower-read, producers: 3, in-flight: 8, consumers: 3, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 32s
after-last-heal: 5s
nodes: {slow: follower(orders-0)}
faults:
  - {id: slow-follower, when: {acked: 600}, delay: {from: slow, to: leader(orders-0), direction: response, latency: 400ms, jitter: 200ms}, for: 7s}
  - {id: stalled-follower, after: {fault: slow-follower, delay: 1s}, stall: {from: slow, to: leader(orders-0)}, for: 7s}
  - {id: leader-lost, after: {fault: stalled-follower, delay: 1s}, kill: leader(orders-0), restart-after: 4s}
expect: valid
