name: acks-1-leader-lost-assumes-all
about: >
  Control: like acks-1-leader-lost, but checked as if producers had acks=all. The lost records are then a lost-write.
target: kafka:4.4.0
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
contract: {acks: all}
expect:
  invalid: [lost-write, vanished-read, inconsistent-offsets, nonmonotonic-send, realtime-reorder, end-offset-regression,
            stale-end-offset, incomplete-isr-member, ack-below-min-isr, commit-below-min-isr]
