name: defect-kip-279
about: >
  Two elections happen in a row, and each leader has a tail that nobody else has. Broker 1 leads and appends while no
  follower reaches it; broker 2 is elected, appends at the same offsets, and is not reached either; broker 1 is elected
  again before it truncated. Broker 2 asks where the epoch ended that it led, of which broker 1 knows nothing: told the
  start of the next larger epoch (KIP-101, until KIP-279 fixed it, KAFKA-6361) it keeps its own tail. Finally broker 2
  is elected.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}
# All stay in the ISR, so that each of them may be elected.
properties: {replica.lag.time.max.ms: 30000}
# Single-record batches: the tails have boundaries at the same offsets. Many producers: what each sends again comes in another order.
workload: {name: log, producers: 16, in-flight: 5, consumers: 3, rate: 400, producer: {batch.size: 1}}
time-limit: 17s
min-acknowledged: 50
faults:
  - {id: first-tail, at: 6s, blackhole: {from: [2, 3], to: 1}, for: 6s}
  - {id: second-tail, at: 6s, blackhole: {from: [1, 3], to: 2}, for: 6s}
  - {id: second-leads, at: 7s, elect: {partition: orders-0, leader: 2}}
  - {id: first-leads, at: 11s, elect: {partition: orders-0, leader: 1}}
  - {id: second-leads-again, at: 15s, elect: {partition: orders-0, leader: 2}}
expect: valid
