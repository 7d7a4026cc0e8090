name: kafka-unassigned-directory
about: >
  A reassignment adds a replica on a broker with two log directories, and removes none. The broker does not report
  to the controller which directory it has chosen.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b'}
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[1, 2, 3]]}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 40}
time-limit: 4s
recovery-limit: 60s
faults:
  # The heal adds broker 2 again.
  - {id: remove-and-add, at: 1s, reassign: {partition: orders-0, to: [1, 3]}, for: 1s}
seed: 1
reproduces:
  ticket: kafka-unassigned-directory
  releases: [4.4.0]
  anomalies: [misplaced-replica]
  step: the metadata log has it in no directory
