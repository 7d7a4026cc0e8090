name: clients-commit-ahead
about: >
  Faulty clients: group members commit five records more than they received. The next owner of the partition misses
  these records. The broker is correct, so commit-ahead is only a note.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: group, producers: 2, consumers: 3, stay: 3s, rate: 200, misbehave: commit-ahead}
time-limit: 20s
faults:
  - {id: follower-paused, at: 5s, pause: follower(orders-0), for: 2s}
expect: valid
