name: kafka-duplicate-after-dir-failure
about: >
  The source directory of a move fails after the controller has assigned the replica to the destination. The broker
  restarts without that directory, and promotes the future log. Once the directory is back, it exits at every start.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b', replica.high.watermark.checkpoint.interval.ms: 200}
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 22s
recovery-limit: 10s
faults:
  - {id: unanswered, at: 1s, drop: {link: 1>101, api: AssignReplicasToDirs, message: response, count: all}, for: 4s}
  - {id: move, at: 2s, move-replicas: {nodes: 1, partition: orders-0, every: 1m}, for: 1s}
  - {id: source-fails, at: 3500ms, fail-log-dir: {nodes: 1, log-dir: disk-a}, for: 16s}
  - {id: crash, at: 4500ms, kill: 1, restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-duplicate-log-dirs
  releases: [4.4.0]
  anomalies: [node-exit]
  step: Duplicate log directories
