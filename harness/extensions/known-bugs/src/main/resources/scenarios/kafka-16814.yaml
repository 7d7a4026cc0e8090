name: kafka-16814
about: >
  KAFKA-16814: a broker is killed after it has created new replicas, and before it has written their topic id. It then
  exits at every start.
target: kafka:3.7.0
topics: [{name: orders, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, consumers: 1, rate: 10}
min-acknowledged: 20
nodes: {victim: follower(orders-0)}
faults:
  - wait: {acked: 20}
  # These threads write the file with the topic id.
  - stall-threads: {nodes: victim, threads: 'kafka-scheduler-*'}
  - wait: 1s
  - add-partitions: {topic: orders, by: 6}
  - wait: 50ms
  - {kill: victim, restart-after: 1s}
reproduces:
  ticket: KAFKA-16814
  releases: [3.7.0]
  unaffected: kafka:3.7.1
  anomalies: [node-exit]
  step: exited
  error: does not have a topic ID
