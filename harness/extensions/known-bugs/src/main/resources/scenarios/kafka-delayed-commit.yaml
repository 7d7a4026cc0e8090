name: kafka-delayed-commit
about: >
  A delayed OffsetCommit request replaces a later commit. The member times out, commits again on a new connection, and
  goes on. When the first request arrives, the coordinator accepts it, because the generation is still the same.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: group, producers: 1, in-flight: 4, consumers: 1, stay: 0s, rate: 20, consumer: {request.timeout.ms: 1000}}
time-limit: 9s
faults:
  - {id: commit-held, at: 4s, hold: {links: client, api: OffsetCommit, message: request, count: 1}, for: 3s}
seed: 1
reproduces:
  ticket: kafka-delayed-commit
  releases: [4.4.0]
  anomalies: [lost-commit]
  step: returned the committed offset .*, although the group had committed
