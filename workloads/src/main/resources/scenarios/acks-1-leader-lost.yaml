name: acks-1-leader-lost
about: >
  Control: records are lost with acks=1, which is allowed. The leader acknowledges while its followers cannot fetch.
  Then it is killed, and a follower from the ISR is elected.
target: kafka:4.4.0
require: contract
topics:
  - name: orders
    partitions: 1
    replication-factor: 3
    config: {min.insync.replicas: 1}
# The followers must still be in the ISR when the leader is killed.
properties: {replica.lag.time.max.ms: 30000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 400, producer: {acks: 1, enable.idempotence: false}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
faults:
  - {id: followers-cut, at: 3s, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 7s}
  - {id: leader-killed, at: 6s, kill: leader(orders-0), restart-after: 7s}
expect: valid
