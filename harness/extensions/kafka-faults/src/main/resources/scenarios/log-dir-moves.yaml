name: log-dir-moves
about: >
  All brokers keep moving replicas between their log directories, while transactions run and the leaders change.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b'}
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: txn, rate: 30}
time-limit: 12s
faults:
  - {id: moves, at: 2s, move-replicas: [1, 2, 3], for: 8s}
  - {id: elections, at: 4s, shuffle-leaders: {topic: orders, every: 1s}, for: 4s}
expect: valid
