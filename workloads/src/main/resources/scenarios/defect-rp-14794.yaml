name: defect-rp-14794
about: >
  With acks=1 a write may be lost, but not after a consumer has read it. The followers' fetches stall, and the leader
  alone acknowledges writes. Then it is killed, and a follower is elected without those records. A broker that exposes a
  record as soon as it is acknowledged (Redpanda 14794) has exposed records that are then lost.
target: target-broker
require: contract
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 8, consumers: 2, rate: 400, producer: {acks: 1}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 13s
faults:
  - {id: fetches-stall, at: 2s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 7s}
  - {id: leader-dies, at: 4s, kill: leader(orders-0), restart-after: 5s}
expect: valid
