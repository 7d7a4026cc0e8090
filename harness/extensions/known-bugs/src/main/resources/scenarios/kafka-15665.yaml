name: kafka-15665
about: >
  KAFKA-15665: a reassignment that lowers the replication factor completes while one of its target replicas is down. It
  removes a replica that was in sync, and leaves the leader with the only current copy. Fixed in 3.8.0.
target: kafka:3.7.1
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
properties: {broker.heartbeat.interval.ms: 100, broker.session.timeout.ms: 900}
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 10}
time-limit: 10s
after-last-heal: 2s
min-acknowledged: 5
faults:
  - {id: target-down, at: 1s, kill: 3, restart-after: 5s}
  - {id: fewer-replicas, at: 3s, reassign: {partition: orders-0, to: [1, 3]}, for: 2s}
seed: 1
reproduces:
  ticket: KAFKA-15665
  releases: [3.7.1]
  unaffected: kafka:3.8.0
  anomalies: [premature-reassignment]
  step: completed the reassignment of orders-0 .* which lacks \[3\]
