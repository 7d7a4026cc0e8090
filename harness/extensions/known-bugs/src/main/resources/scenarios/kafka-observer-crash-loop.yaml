name: kafka-observer-crash-loop
about: >
  A broker loses power soon after it has joined a dynamic quorum. It has fsynced the id of the quorum's leader, but not its
  metadata log with the voter set. It then exits with an IllegalStateException at every start.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 8s
recovery-limit: 10s
faults:
  - {id: power-fails, at: 2s, power-loss: 2, restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-observer-crash-loop
  releases: [3.9.1, 4.3.1, 4.4.0]
  anomalies: [node-exit]
  step: Expected to be Follower, but the current state is Unattached
