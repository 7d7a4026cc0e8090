name: defect-kafka-7164
about: >
  A follower sees the same leader again, two epochs later. Brokers 1 and 2 have a tail that broker 3 lacks; broker 3 is
  elected, broker 1 truncates and gets other records, and is elected again, its log by now longer than broker 2's.
  Broker 2 learns of both elections at once: its leader is the one it knew, and a follower that truncates only when the
  leader's id is another one (KAFKA-7164) keeps the old tail and appends after it. Finally broker 2 is elected. Needs
  the embedded link engine.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}
properties: {replica.lag.time.max.ms: 3000}
# Single-record batches: the tails have boundaries at the same offsets.
workload: {name: log, producers: 4, in-flight: 5, consumers: 3, rate: 400, producer: {batch.size: 1}}
time-limit: 20s
min-acknowledged: 50
faults:
  # Not held: what is held may tell of the first election alone.
  - {id: second-deaf, at: 5s, close: {from: 2, to: controller, api: Fetch, message: response, count: all}, for: 10s}
  - {id: third-lags, at: 6s, cut: {from: 3, to: 1}, for: 1500ms}
  - {id: third-leads, at: 7s, elect: {partition: orders-0, leader: 3}}
  - {id: first-leads, at: 13s, elect: {partition: orders-0, leader: 1}}
  - {id: second-leads, at: 18s, elect: {partition: orders-0, leader: 2}}
expect: valid
