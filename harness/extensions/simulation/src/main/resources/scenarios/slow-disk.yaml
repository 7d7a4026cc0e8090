name: slow-disk
about: >
  The disks of a leader and of the controller become slow. Requests queue up behind the writes and time out, while both
  nodes keep running. Nothing may be lost or duplicated.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 50}
time-limit: 12s
faults:
  - {id: leader, at: 2s, slow-disk: {nodes: leader(orders-0), write: 600ms, fsync: 1s}, for: 5s}
  - {id: controller, at: 2s, slow-disk: {nodes: controller, write: 5ms, fsync: 300ms}, for: 6s}
expect: valid
