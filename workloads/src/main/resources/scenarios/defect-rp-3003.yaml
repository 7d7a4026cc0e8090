name: defect-rp-3003
about: >
  A deposed leader must not acknowledge writes that still wait for replication. Its followers' fetches stall, and its
  heartbeats are held until another broker is elected, which it learns immediately. If it then acknowledges the pending
  writes (Redpanda 3003), acknowledged records are lost.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 16, consumers: 2, rate: 400,
           # Longer than the broker session timeout: the writes must wait until the leader is deposed.
           producer: {request.timeout.ms: 10000, delivery.timeout.ms: 15000}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 18s
faults:
  - {id: fetches-stall, when: {acked: 300}, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 9s}
  - {id: heartbeats-held, when: {acked: 300}, hold: {from: leader(orders-0), to: controller, api: BrokerHeartbeat, message: request, count: all}, for: 9s}
expect: valid
