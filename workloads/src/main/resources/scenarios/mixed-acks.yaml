name: mixed-acks
about: >
  Producers with acks=all and acks=1 write to the same partitions, and the leader is killed. Before that, the followers
  are cut off but still in the ISR. Records with acks=1 may be lost; records with acks=all may not. Each send is checked
  against its own acks.
target: kafka:4.4.0
require: contract
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
# The followers must still be in the ISR when the leader is killed.
properties: {replica.lag.time.max.ms: 30000}
workload: {name: log, producers: 4, in-flight: 4, consumers: 2, rate: 400, producer-acks: [all, 1]}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 30s
faults:
  - {id: followers-cut, at: 5s, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 7s}
  - {id: leader-killed, at: 8s, kill: leader(orders-0), restart-after: 7s}
expect: valid
