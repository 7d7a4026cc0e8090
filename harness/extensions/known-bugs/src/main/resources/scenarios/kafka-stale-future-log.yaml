name: kafka-stale-future-log
about: >
  All brokers are shut down cleanly during a throttled move between log directories. The controller has already assigned
  the leader's replica to the new directory. At its restart, the leader deletes its log in favour of the shorter future
  log, and acknowledged records are lost.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b'}
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 2}
time-limit: 30s
min-acknowledged: 5
faults:
  - {id: throttle, at: 1s, config: {brokers: 1, set: {replica.alter.log.dirs.io.max.bytes.per.second: 10}}, for: 27s}
  # The second request would assign the replica to its old directory again.
  - {id: late, at: 1s, drop: {link: 1>101, api: AssignReplicasToDirs, message: request, nth: 2, count: all}, for: 17s}
  - {id: move, at: 3s, move-replicas: {nodes: 1, partition: orders-0, every: 1m}, for: 1s}
  - {id: followers-stop, at: 8s, stop: [2, 3], restart-after: 15s}
  - {id: leader-stops, at: 13s, stop: 1, restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-stale-future-log
  releases: [4.4.0]
  anomalies: [unsafe-truncation, vanished-read, nonmonotonic-poll, committed-truncation]
  step: truncated the committed offsets .* while it was the leader
