name: kafka-timeouts
about: >
  A follower is cut off and a leader is killed, with Kafka's default timeouts on brokers and clients. The ISR shrinks
  after 30 to 45 seconds, and a dead broker is fenced after 9. In simulation, that waiting takes little real time.
target: kafka:4.4.0
defaults: kafka
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 5}
time-limit: 3m
after-last-heal: 15s
faults:
  - {id: follower-cut, at: 5s, blackhole: {from: follower(orders-0), to: leader(orders-0)}, for: 50s}
  - {id: leader-killed, at: 90s, kill: leader(orders-0), restart-after: 20s}
expect: valid
