name: mixed-acks-assumes-all
about: >
  Control: like mixed-acks, but checked as if all producers had acks=all. The lost records are then a lost-write.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
# The followers must still be in the ISR when the leader is killed.
properties: {replica.lag.time.max.ms: 30000}
workload: {name: log, producers: 4, in-flight: 4, consumers: 2, rate: 400, producer-acks: [all, 1]}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
faults:
  - {id: followers-cut, at: 4s, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 7s}
  - {id: leader-killed, at: 7s, kill: leader(orders-0), restart-after: 7s}
contract: {acks: all}
expect:
  invalid: [lost-write, vanished-read, inconsistent-offsets, nonmonotonic-send, realtime-reorder, end-offset-regression,
            stale-end-offset, incomplete-isr-member, ack-below-min-isr, commit-below-min-isr]
