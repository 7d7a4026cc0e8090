name: kafka-17249
about: >
  KAFKA-17249: a follower that starts from the remote tier empties its log before it reads the leader epochs of the
  remote segments. If that read fails and the leader changes, it replicates on without them. Once it leads, it raises the
  log start offset beyond the segments of the epochs that it lacks, and committed records are deleted.
target: kafka:4.4.0
properties: {remote.log.storage.system.enable: true}
topics:
  - name: orders
    replicas: [[1, 2, 3]]
    config: {min.insync.replicas: 2, remote.storage.enable: true, segment.ms: 3000, local.retention.ms: 300}
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 12s
min-acknowledged: 20
faults:
  - {id: absent, at: 500ms, stop: 3, restart-after: 6.5s}
  # The first segment has only epoch 0. The first two are only in the remote tier when broker 3 returns.
  - {id: epoch-1, at: 4s, elect: {partition: orders-0, leader: 2}}
  - {id: unreadable, at: 6.5s, remote-store-error: {nodes: 3, operations: [read]}, for: 3s}
  # Broker 3 resumes at the end of its empty log.
  - {id: epoch-2, at: 8.5s, elect: {partition: orders-0, leader: 1}}
  - {id: epoch-3, at: 10s, elect: {partition: orders-0, leader: 3}}
  # Broker 3 cannot serve the second segment either, so another broker serves the final read.
  - {id: epoch-4, at: 11s, elect: {partition: orders-0, leader: 1}}
seed: 1
reproduces:
  ticket: KAFKA-17249
  releases: [4.4.0]
  anomalies: [vanished-read]
  step: read from the beginning
  error: due to leader-epoch-cache truncation
