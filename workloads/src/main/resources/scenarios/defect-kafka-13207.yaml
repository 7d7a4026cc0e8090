name: defect-kafka-13207
about: >
  The answer that tells a follower to truncate arrives when that follower leads. Broker 2 is elected and appends a tail
  that no follower fetches; broker 1 is elected, and its first answer to broker 2, which tells where the logs diverge,
  is held. Broker 2 is elected once more and commits its tail and new records; then the old answer arrives. A fetcher
  that does not look whether it still owns the partition (KAFKA-13207) truncates a leader's log. Needs the embedded link
  engine.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}
# All stay in the ISR, so that each of them may be elected; nobody gives up on the held answer.
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 60000}
workload: {name: log, producers: 4, in-flight: 5, consumers: 3, rate: 400}
time-limit: 20s
min-acknowledged: 50
faults:
  - {id: second-unheard, at: 6s, blackhole: {from: [1, 3], to: 2}, for: 6s}
  - {id: second-leads, at: 6s, elect: {partition: orders-0, leader: 2}}
  - {id: divergence-held, at: 9s, hold: {from: 2, to: 1, api: Fetch, message: response}, for: 8s}
  # Broker 1 knows that it leads when broker 2 asks.
  - {id: second-learns-later, at: 9s, delay: {from: 2, to: controller, api: Fetch, message: response, count: all, latency: 1s}, for: 3s}
  - {id: first-leads, at: 10s, elect: {partition: orders-0, leader: 1}}
  - {id: second-leads-again, at: 13s, elect: {partition: orders-0, leader: 2}}
expect: valid
