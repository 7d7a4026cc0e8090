name: replicas-shuffled
about: >
  The replicas of six partitions keep moving among four brokers, and the replication factor varies from two to four.
  While the fourth broker is down, moves to it cannot complete, and are cancelled. No acknowledged record may be lost,
  and every partition must return to its original brokers. In kafka-replaced-reassignment, such moves are also replaced.
target: kafka:4.4.0
brokers: 4
topics: [{name: orders, partitions: 6, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 60}
time-limit: 14s
faults:
  - {id: moving, when: {acked: 60}, shuffle-replicas: {topic: orders, every: 400ms, always-cancel: true}, for: 10s}
  - {id: down, at: 5s, kill: 4, restart-after: 4s}
expect: valid
