name: defect-kafka-6880
about: >
  A follower misses two elections. Brokers 1 and 2 have records that broker 3 lacks. Broker 3 is elected, and broker 1
  truncates and replicates other records. Broker 2 receives no metadata and leaves the ISR. Broker 1 is elected again,
  now with a longer log than broker 2. A leader that serves fetches from an old epoch (KAFKA-6880, fixed by KIP-320)
  lets broker 2 continue from its log end, so the middle of its log diverges. Finally broker 2 is elected.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}
properties: {replica.lag.time.max.ms: 3000}
# Single-record batches align the batch boundaries of the divergent logs.
workload: {name: log, producers: 4, in-flight: 5, consumers: 3, rate: 400, producer: {batch.size: 1}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
min-acknowledged: 50
faults:
  - {id: second-misses-metadata, at: 5s, hold: {from: 2, to: controller, api: Fetch, message: response, count: all}, for: 10s}
  - {id: third-lags, at: 6s, cut: {from: 3, to: 1}, for: 1500ms}
  - {id: third-leads, at: 7s, elect: {partition: orders-0, leader: 3}}
  - {id: first-leads, at: 13s, elect: {partition: orders-0, leader: 1}}
  - {id: second-leads, at: 18s, elect: {partition: orders-0, leader: 2}}
expect: valid
