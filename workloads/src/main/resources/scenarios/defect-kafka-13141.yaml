name: defect-kafka-13141
about: >
  A diverging fetch must not count as a follower's progress. A leader accepts writes that its follower does not receive,
  loses its session, and fetches from its successor without learning that their logs diverge. If the successor treats
  that fetch as caught up (KAFKA-13141), it adds the old leader to the ISR and acknowledges unreplicated writes, which
  are lost when it is killed. Producer timeouts are short, so that the same records are not retried.
target: target-broker
brokers: 2
topics: [{name: orders, partitions: 1, replication-factor: 2, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 20000}
# Small batches: a batch that ends beyond the follower's assumed position is not acknowledged at all.
# No consumers: a lost record that had been read would be reported as vanished-read instead.
workload: {name: log, producers: 4, in-flight: 8, consumers: 0, rate: 400,
           producer: {batch.size: 200, request.timeout.ms: 1000, delivery.timeout.ms: 1500}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 16s
faults:
  - {id: divergence-hidden, at: 2s, drop: {from: leader(orders-0), to: followers(orders-0), api: Fetch, message: response, count: all}, for: 11s}
  - {id: fetches-stall, at: 2s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 5s}
  - {id: heartbeats-held, at: 2s, hold: {from: leader(orders-0), to: controller, api: BrokerHeartbeat, message: request, count: all}, for: 4s}
  - {id: successor-dies, at: 10s, kill: leader(orders-0), restart-after: 4s}
expect: valid
