name: defect-kafka-6880
about: >
  A follower misses two elections. Brokers 1 and 2 have a tail that broker 3 lacks; broker 3 is elected, broker 1
  truncates and gets other records. Broker 2 learns nothing of this and drops out of the ISR. Broker 1 is elected again,
  its log by now longer than broker 2's: a leader that serves followers from another epoch (KAFKA-6880, fixed by
  KIP-320) lets broker 2 go on where its log ends, with the right end and a wrong middle. Finally broker 2 is elected.
  Needs the embedded link engine.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}
properties: {replica.lag.time.max.ms: 3000}
# Single-record batches: the tails have boundaries at the same offsets.
workload: {name: log, producers: 4, in-flight: 5, consumers: 3, rate: 400, producer: {batch.size: 1}}
time-limit: 20s
min-acknowledged: 50
faults:
  - {id: second-deaf, at: 5s, hold: {from: 2, to: controller, api: Fetch, message: response, count: all}, for: 10s}
  - {id: third-lags, at: 6s, cut: {from: 3, to: 1}, for: 1500ms}
  - {id: third-leads, at: 7s, elect: {partition: orders-0, leader: 3}}
  - {id: first-leads, at: 13s, elect: {partition: orders-0, leader: 1}}
  - {id: second-leads, at: 18s, elect: {partition: orders-0, leader: 2}}
expect: valid
