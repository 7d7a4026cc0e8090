name: defect-kafka-7128
about: >
  A follower must reach the start of the leader's epoch before it joins the ISR. One follower stops fetching and leaves
  the ISR, which commits the pending records. The other follower has those records but never learns that they are
  committed, and is elected when the leader is killed. If it adds the lagging follower to the ISR for having reached the
  old high watermark (KAFKA-7128), and is then killed too, acknowledged records are lost.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 4000, replica.socket.timeout.ms: 30000}
# No consumers: a lost record that had been read would be reported as vanished-read instead.
workload: {name: log, producers: 2, in-flight: 32, consumers: 0, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
faults:
  - {id: one-silent, at: 2s, stall: {from: follower(orders-0), to: leader(orders-0)}, for: 10s}
  - {id: watermark-hidden, at: 4500ms, drop: {from: followers(orders-0), to: leader(orders-0), api: Fetch, message: response, count: all}, for: 6s}
  - {id: catching-up-lost, at: 4600ms, drop: {from: followers(orders-0), to: followers(orders-0), api: Fetch, message: response, count: all}, for: 12s}
  - {id: first-leader-dies, at: 7s, kill: leader(orders-0), restart-after: 10s}
  - {id: second-leader-dies, at: 12s, kill: leader(orders-0), restart-after: 5s}
expect: valid
