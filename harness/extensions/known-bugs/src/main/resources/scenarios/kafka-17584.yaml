name: kafka-17584
about: >
  KAFKA-17584: the brokers keep records for 30 days. A change of an unrelated setting resets that to seven days, and
  eight days later the records are gone.
target: kafka:3.8.0
properties: {log.retention.hours: 720, log.retention.check.interval.ms: 500, log.initial.task.delay.ms: 100}
topics: [{name: orders, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, consumers: 1, rate: 20}
nodes: {replicas: [leader(orders-0), followers(orders-0)]}
faults:
  - wait: {acked: 40}
  - config: {brokers: all, set: {message.max.bytes: 2000000}}
  - wait: 3s
  - clock-skew: {nodes: replicas, by: 192h}
  - wait: 4s
reproduces:
  ticket: KAFKA-17584
  releases: [3.8.0]
  unaffected: kafka:3.8.1
  anomalies: [vanished-read]
  step: is now missing
