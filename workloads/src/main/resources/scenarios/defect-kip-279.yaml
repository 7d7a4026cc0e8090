name: defect-kip-279
about: >
  Two elections happen in a row, and each leader has unreplicated records. Broker 1 leads and appends while no follower
  can reach it. Broker 2 is elected and appends at the same offsets, also unreachable. Broker 1 is elected again before
  it has truncated. Broker 2 requests the end offset of its own epoch, which broker 1 never saw. If the response is the
  start of the next larger epoch (KAFKA-6361: KIP-101 until KIP-279 fixed it), broker 2 keeps its divergent records.
  Finally broker 2 is elected.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}
# All replicas stay in the ISR, so that any can be elected.
properties: {replica.lag.time.max.ms: 30000}
# Single-record batches align the divergent logs' batch boundaries. With many producers, retries arrive in another order.
workload: {name: log, producers: 16, in-flight: 5, consumers: 3, rate: 400, producer: {batch.size: 1}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 17s
min-acknowledged: 50
faults:
  # What broker 2 has is still committed, so that no producer waits there for a record that it has sent to broker 1.
  - {id: second-lags, at: 5s, blackhole: {from: 2, to: 1, direction: response}, for: 7s}
  - {id: first-tail, at: 6s, blackhole: {from: [2, 3], to: 1}, for: 6s}
  - {id: second-tail, at: 6s, blackhole: {from: [1, 3], to: 2}, for: 6s}
  - {id: second-leads, at: 7s, elect: {partition: orders-0, leader: 2}}
  - {id: first-leads, at: 11s, elect: {partition: orders-0, leader: 1}}
  - {id: second-leads-again, at: 15s, elect: {partition: orders-0, leader: 2}}
expect: valid
