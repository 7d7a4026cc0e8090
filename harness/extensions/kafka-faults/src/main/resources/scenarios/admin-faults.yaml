name: admin-faults
about: >
  Control: admin operations on a cluster under load. A partition moves and moves back, its preferred replica is elected,
  settings change, and replication is throttled. After the last in-sync replica is killed, an unclean election is
  triggered. The loss is found, and allowed.
target: kafka:4.4.0
require: contract
properties: {replica.fetch.max.bytes: 65536}
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}]
workload: {name: log, producers: 4, in-flight: 8, consumers: 2, rate: 200, record-size: 1000}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 54s
faults:
  - {id: moved, at: 2s, reassign: {partition: orders-0, to: rotate}, for: 3s}
  - {id: preferred, at: 3500ms, elect: {partition: orders-0, type: preferred}, for: 1s}
  - {id: configured, at: 2s, config: {topic: orders, set: {flush.messages: 5000}}, for: 3s}
  - {id: throttled, after: moved, throttle-replication: {partition: orders-0, bytes-per-second: 20000}, for: 24s}
  - {id: follower-killed, after: {fault: moved, delay: 1s}, kill: isr-follower(orders-0), restart-after: 2s}
  - {id: lagged, when: {lag: {partition: orders-0, over: 300}}, config: {brokers: all, set: {num.io.threads: 3}}, for: 3s}
  - {id: followers-cut, after: {fault: throttled, delay: 4s}, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 12s}
  - {id: last-killed, after: {fault: throttled, delay: 8s}, kill: last-in-isr(orders-0), restart-after: 9s}
  - {id: ordered, after: {fault: throttled, delay: 8500ms}, elect: {partition: orders-0, type: unclean}, for: 1s}
expect: valid
