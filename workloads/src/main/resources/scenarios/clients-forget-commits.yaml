name: clients-forget-commits
about: >
  Faulty clients: group members ignore the committed offsets and start from the beginning. This looks like a coordinator
  that lost a commit, and must be reported as lost-commit.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: group, producers: 2, consumers: 3, stay: 3s, rate: 200, misbehave: forget-commit}
time-limit: 20s
faults:
  - {id: follower-paused, at: 5s, pause: follower(orders-0), for: 2s}
expect:
  invalid: [lost-commit, nonmonotonic-poll]
