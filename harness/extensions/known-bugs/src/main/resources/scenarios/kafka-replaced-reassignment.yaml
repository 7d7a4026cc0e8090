name: kafka-replaced-reassignment
about: >
  A reassignment in progress is replaced by one without the replica that it was adding. The controller then both adds
  and removes that replica, and never completes the reassignment.
target: kafka:4.4.0
brokers: 4
topics: [{name: orders, partitions: 6, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 60}
time-limit: 14s
faults:
  - {id: moving, when: {acked: 60}, shuffle-replicas: {topic: orders, every: 400ms}, for: 10s}
  # Moves to this broker stay in progress while it is down.
  - {id: down, at: 5s, kill: 4, restart-after: 4s}
seed: 1
reproduces:
  ticket: kafka-replaced-reassignment
  releases: [4.4.0]
  anomalies: [stalled-reassignment]
  step: never completed the reassignment
