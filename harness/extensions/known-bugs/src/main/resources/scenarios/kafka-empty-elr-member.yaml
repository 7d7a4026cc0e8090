name: kafka-empty-elr-member
about: >
  A reassignment removes a replica while the ISR is below its minimum, and another adds it again. It has deleted its log,
  but is still an eligible leader replica, and is elected when the leader shuts down cleanly.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 2, replicas: [[1, 2]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 10}
time-limit: 12s
recovery-limit: 45s
min-acknowledged: 5
faults:
  - {id: follower-stops, at: 1s, stop: 2, restart-after: 8s}
  # The heal adds broker 1 again, which cannot copy the log before broker 3 stops.
  - {id: move-and-back, at: 3s, reassign: {partition: orders-0, to: [3, 2]}, for: 2s}
  - {id: slow-copy, at: 4500ms, hold: {from: 1, to: 3, message: request, api: Fetch, nth: 1, count: all}, for: 3s}
  - {id: leader-stops, at: 6s, stop: 3, restart-after: 3s}
seed: 1
reproduces:
  ticket: kafka-removed-elr-member
  releases: [4.4.0]
  anomalies: [incomplete-leader, vanished-read, nonmonotonic-poll, committed-truncation]
  step: the controller elected .*, although it lacked the committed offsets
