name: defect-kip-966
about: >
  The last member of the ISR loses power and its unflushed data. The other replicas still have every acknowledged
  record. They are cut off from the leader until they leave the ISR; then the leader is killed, loses its unflushed data
  and restarts. A cluster that keeps the last replica in the ISR and elects it again (the behaviour before KIP-966)
  makes the others truncate their logs.
target: target-broker
brokers: 3
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, in-flight: 4, consumers: 0, rate: 200}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 22s
faults:
  - {id: followers-cut, at: 4s, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 12s}
  - {id: power-lost, at: 9s, lose-unflushed: leader(orders-0), restart-after: 4s}
expect: valid
