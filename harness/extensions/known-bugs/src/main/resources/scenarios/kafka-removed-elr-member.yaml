name: kafka-removed-elr-member
about: >
  A reassignment removes a replica while the ISR is below its minimum, and the remaining replicas crash. The removed one
  stays an eligible leader replica, so the controller never elects the last known leader.
target: kafka:4.4.0
properties: {broker.heartbeat.interval.ms: 100, broker.session.timeout.ms: 900}
topics: [{name: orders, partitions: 2, replication-factor: 2, replicas: [[1, 2], [3, 1]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 10}
time-limit: 10s
recovery-limit: 45s
min-acknowledged: 5
faults:
  # The heal removes broker 3 again, while broker 2 is down.
  - {id: move-and-back, at: 1s, reassign: {partition: orders-0, to: [3, 2]}, for: 3s}
  - {id: follower-crashes, at: 2500ms, kill: 2, restart-after: 5s}
  - {id: leader-crashes, at: 6s, kill: 1, restart-after: 1500ms}
seed: 1
reproduces:
  ticket: kafka-removed-elr-member
  releases: [4.4.0]
  anomalies: [no-progress]
  step: 'ISR \[\] .* had no leader'
