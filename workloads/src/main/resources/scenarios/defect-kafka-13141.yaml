name: defect-kafka-13141
about: >
  A diverging fetch must not count as a follower's progress. A leader takes writes that its follower does not get, loses
  its session, and fetches from its successor; it never learns that its log differs there. If the successor takes its
  fetch for one of a follower that has everything (KAFKA-13141), it takes it into the ISR and acknowledges writes that
  only it has itself, and that are gone when it dies. Producers give up soon, or they would write the same records to
  both.
target: target-broker
brokers: 2
topics: [{name: orders, partitions: 1, replication-factor: 2, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 20000}
# Small batches: one that ends behind what the follower is thought to have is not acknowledged at all.
# Nobody reads meanwhile: what was acknowledged and read before it is lost is called vanished-read.
workload: {name: log, producers: 4, in-flight: 8, consumers: 0, rate: 400,
           producer: {batch.size: 200, request.timeout.ms: 1000, delivery.timeout.ms: 1500}}
time-limit: 16s
faults:
  - {id: divergence-hidden, at: 2s, drop: {from: leader(orders-0), to: followers(orders-0), api: Fetch, message: response, count: all}, for: 11s}
  - {id: fetches-stall, at: 2s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 5s}
  - {id: heartbeats-held, at: 2s, hold: {from: leader(orders-0), to: controller, api: BrokerHeartbeat, message: request, count: all}, for: 4s}
  - {id: successor-dies, at: 10s, kill: leader(orders-0), restart-after: 4s}
expect: valid
