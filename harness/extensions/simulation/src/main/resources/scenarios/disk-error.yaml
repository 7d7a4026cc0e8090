name: disk-error
about: >
  An append fails on a leader, and later a follower's disk becomes full. Each broker exits, because it has only one log
  directory, and must catch up after its restart.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 50}
time-limit: 15s
faults:
  - {id: append, at: 2s, disk-error: {nodes: leader(orders-0), nth: 3, files: 'orders-0/*.log'}, for: 3s}
  - {id: full, at: 9s, disk-error: {nodes: follower(orders-1), nth: 5, error: no-space}, for: 2s}
expect: valid
