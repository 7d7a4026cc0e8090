name: defect-kafka-13207
about: >
  A fetch response that requires truncation arrives after the follower has become leader. Broker 2 is elected and
  appends records that no follower fetches. Broker 1 is elected, and its first response to broker 2, with the diverging
  epoch, is held. Broker 2 is elected again and commits its old and new records; then the held response arrives. A
  fetcher that does not check that it still owns the partition (KAFKA-13207) truncates the leader's log.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}
# All replicas stay in the ISR, so that any can be elected. The held fetch must not time out.
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 60000}
workload: {name: log, producers: 4, in-flight: 5, consumers: 3, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
min-acknowledged: 50
faults:
  - {id: second-unreachable, at: 6s, blackhole: {from: [1, 3], to: 2}, for: 6s}
  - {id: second-leads, at: 6s, elect: {partition: orders-0, leader: 2}}
  - {id: divergence-held, at: 9s, hold: {from: 2, to: 1, api: Fetch, message: response}, for: 8s}
  # Ensures that broker 1 is already leader when broker 2 fetches from it.
  - {id: second-learns-later, at: 9s, delay: {from: 2, to: controller, api: Fetch, message: response, count: all, latency: 1s}, for: 3s}
  - {id: first-leads, at: 10s, elect: {partition: orders-0, leader: 1}}
  - {id: second-leads-again, at: 13s, elect: {partition: orders-0, leader: 2}}
expect: valid
