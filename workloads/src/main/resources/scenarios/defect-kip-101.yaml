name: defect-kip-101
about: >
  A follower must not truncate to its high watermark, which lags. Followers' fetch requests are delayed by 2 s, so each
  round carries many records, and the responses that would report them as committed are dropped. The leader is killed;
  one follower is elected, and the other cannot fetch from it. If that follower truncates to its high watermark (the
  behaviour before KIP-101) and is elected when the second leader is killed too, acknowledged records are lost.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
# No consumers: a lost record that had been read would be reported as vanished-read instead.
workload: {name: log, producers: 2, in-flight: 32, consumers: 0, rate: 400, producer: {request.timeout.ms: 10000}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
faults:
  - {id: requests-late, at: 2s, delay: {from: followers(orders-0), to: leader(orders-0), api: Fetch, message: request, count: all, latency: 2s}, for: 8s}
  - {id: watermark-hidden, at: 5s, drop: {from: followers(orders-0), to: leader(orders-0), api: Fetch, message: response, count: all}, for: 7s}
  - {id: followers-apart, at: 5100ms, stall: {from: followers(orders-0), to: followers(orders-0)}, for: 12s}
  - {id: first-leader-dies, at: 7500ms, kill: leader(orders-0), restart-after: 9s}
  - {id: second-leader-dies, at: 12s, kill: leader(orders-0), restart-after: 5s}
expect: valid
