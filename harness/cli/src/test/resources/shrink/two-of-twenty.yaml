name: two-of-twenty
about: >
  Twenty faults, of which a broker that shows consumers a record as soon as one replica has it (RP-14794) needs two:
  fetches-stall, so that no follower has the leader's newest records, and leader-dies, so that they are gone after they
  were read. The others are the noise of a busy nemesis.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000, sunder.defect: RP-14794}
workload: {name: log, producers: 2, in-flight: 8, consumers: 2, rate: 400, producer: {acks: 1}}
time-limit: 12s
faults:
  - {id: noise-1, at: 500ms, delay: {from: client, to: leader(orders-0), latency: 10ms}, for: 300ms}
  - {id: noise-2, at: 700ms, slice: {from: followers(orders-0), to: leader(orders-0), average-bytes: 256}, for: 300ms}
  - {id: noise-3, at: 900ms, throttle: {from: client, to: leader(orders-0), kilobytes-per-second: 500}, for: 300ms}
  - {id: noise-4, at: 1200ms, pause: follower(orders-0), for: 200ms}
  - {id: noise-5, at: 1500ms, delay: {from: followers(orders-0), to: controller, latency: 20ms}, for: 300ms}
  - {id: noise-6, at: 1800ms, reset: {from: client, to: leader(orders-0), direction: response}, for: 200ms}
  - {id: noise-7, at: 2100ms, delay: {from: followers(orders-0), to: leader(orders-0), latency: 20ms}, for: 300ms}
  - {id: fetches-stall, at: 3s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 4s}
  - {id: noise-8, at: 3200ms, delay: {from: client, to: followers(orders-0), latency: 10ms}, for: 300ms}
  - {id: leader-dies, at: 4s, kill: leader(orders-0), restart-after: 3s}
  - {id: noise-9, at: 4500ms, slice: {from: client, to: followers(orders-0), average-bytes: 256}, for: 300ms}
  - {id: noise-10, at: 7500ms, delay: {from: client, to: leader(orders-0), latency: 10ms}, for: 300ms}
  - {id: noise-11, at: 8s, throttle: {from: client, to: leader(orders-0), kilobytes-per-second: 500}, for: 300ms}
  - {id: noise-12, at: 8400ms, slice: {from: followers(orders-0), to: leader(orders-0), average-bytes: 256}, for: 300ms}
  - {id: noise-13, at: 8800ms, pause: follower(orders-0), for: 200ms}
  - {id: noise-14, at: 9200ms, reset: {from: client, to: leader(orders-0), direction: response}, for: 200ms}
  - {id: noise-15, at: 9600ms, delay: {from: followers(orders-0), to: leader(orders-0), latency: 20ms}, for: 300ms}
  - {id: noise-16, at: 10s, delay: {from: followers(orders-0), to: controller, latency: 20ms}, for: 300ms}
  - {id: noise-17, at: 10400ms, pause: follower(orders-0), for: 200ms}
  - {id: noise-18, at: 10800ms, delay: {from: client, to: leader(orders-0), latency: 10ms}, for: 300ms}
expect: valid
