name: kafka-19975
about: >
  KAFKA-19975: a reassignment does not complete while a replica is down that it neither adds nor removes, although the
  added replica has caught up. Affects 3.8 to 4.2; fixed in 4.3.0.
target: kafka:4.2.1
topics: [{name: orders, replication-factor: 2, replicas: [[1, 2]], config: {min.insync.replicas: 1}}]
properties: {broker.heartbeat.interval.ms: 100, broker.session.timeout.ms: 900}
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 10}
time-limit: 12s
after-last-heal: 2s
min-acknowledged: 5
faults:
  - {id: kept-replica-down, at: 1s, kill: 2, restart-after: 8s}
  - {id: moved, at: 3s, reassign: {partition: orders-0, to: [3, 2]}, for: 4s}
seed: 1
reproduces:
  ticket: KAFKA-19975
  releases: [4.2.1]
  unaffected: kafka:4.3.0
  anomalies: [stalled-reassignment]
  step: never completed the reassignment of orders-0
