name: kafka-last-leader-wiped
about: >
  The last member of an ISR returns with an empty disk, after the other replicas. The controller should elect it as the
  last known leader. Here it is unfenced before it has reported its new log directory, and no leader is ever elected.
target: kafka:4.4.0
require: contract
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[2, 1, 3]], config: {min.insync.replicas: 1}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 5}
time-limit: 40s
recovery-limit: 25s
min-acknowledged: 3
faults:
  - {id: others-leave, when: {acked: 3}, pause: [1, 3], for: 8s}
  - {id: last-loses-disk, when: {acked: 3, delay: 5s}, wipe: 2, restart-after: 6s}
  - {id: directory-reported-late, when: {acked: 3, delay: 10s}, drop: {from: 2, to: controller, api: AssignReplicasToDirs, message: request, count: all}, for: 22s}
seed: 1
reproduces:
  ticket: kafka-last-leader-wiped
  releases: [4.4.0]
  anomalies: []
  step: 'not recovered.*leader none, ISR \[\]'
