name: defect-rp-16146
about: >
  A consumer that is ahead of a new leader's high watermark is not out of range. Followers' fetch requests are delayed
  by 2 s, so each round carries many records, and the responses that would report them as committed are dropped.
  Consumers read these records, and the leader is killed. Its successor, which its follower cannot reach, still has the
  older high watermark. A broker that returns OFFSET_OUT_OF_RANGE for a fetch beyond it (Redpanda 16146) makes consumers
  reset. A correct broker lets them wait.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 32, consumers: 2, rate: 400, consumer: {auto.offset.reset: earliest}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 16s
faults:
  - {id: requests-late, at: 2s, delay: {from: followers(orders-0), to: leader(orders-0), api: Fetch, message: request, count: all, latency: 2s}, for: 8s}
  - {id: watermark-hidden, at: 5s, drop: {from: followers(orders-0), to: leader(orders-0), api: Fetch, message: response, count: all}, for: 7s}
  - {id: followers-apart, at: 5100ms, stall: {from: followers(orders-0), to: followers(orders-0)}, for: 8s}
  - {id: leader-dies, at: 7500ms, kill: leader(orders-0), restart-after: 6s}
expect: valid
