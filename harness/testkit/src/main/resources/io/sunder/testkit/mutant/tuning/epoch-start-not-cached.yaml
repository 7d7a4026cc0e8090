name: epoch-start-not-cached
about: >
  Broker 2 appends records that no follower fetches. Broker 1 is elected again, and must return the end of that epoch
  before it has received a write.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
time-limit: 6s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, blackhole: {from: [1, 3], to: 2}, for: 3s}
  - {at: 1500ms, elect: {partition: orders-0, leader: 2}}
  - {at: 2500ms, hold: {from: client, to: 1, api: Produce, message: request, count: all}, for: 2s, optional: true}
  - {at: 3s, elect: {partition: orders-0, leader: 1}}
