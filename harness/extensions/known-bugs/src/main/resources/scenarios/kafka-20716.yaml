name: kafka-20716
about: >
  KAFKA-20716: an unclean election removes the marker of a transaction, but not its records. The transactional id is not
  used again, so read_committed consumers stop there for ever. The topic allows the loss, so the verdict is valid,
  with an allowed hanging transaction.
target: kafka:4.4.0
require: contract
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}
  - {name: invoices, partitions: 1, replication-factor: 2, replicas: [[3, 2]], config: {min.insync.replicas: 1, unclean.leader.election.enable: true}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, transactors: 1, processing-time: 2s, commits-per-id: 1, abort-percent: 0, rate: 20,
           producer: {delivery.timeout.ms: 5000}}
time-limit: 13s
recovery-limit: 15s
faults:
  - {id: follower-cut, at: 4s, cut: {from: 2, to: 3}, for: 5s}
  - {id: leader-killed, at: 8s, kill: 3, restart-after: 4s}
seed: 1
reproduces:
  ticket: KAFKA-20716
  releases: [4.3.1, 4.4.0]
  anomalies: []
  step: is open in invoices-0 .*, although its coordinator will write no marker there
