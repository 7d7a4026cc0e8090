name: last-replica-standing
about: >
  The last member of the ISR loses power, and its unflushed data (KIP-966). Its followers left the ISR earlier. They
  still have every acknowledged record, because min.insync.replicas is 2. The cluster must elect one of them. If the
  restarted, empty broker became leader, they would truncate their logs.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, in-flight: 4, consumers: 1, rate: 300}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 32s
faults:
  - {id: followers-cut, at: 5s, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 14s}
  - {id: power-lost, at: 11s, lose-unflushed: leader(orders-0), restart-after: 5s}
expect: valid
