name: kafka-deleted-epoch-start
about: >
  A crash undoes a deletion of records, but not its effect on the leader epoch checkpoint. After unclean elections, the
  broker keeps divergent records, joins the ISR with them, and serves them.
target: kafka:4.4.0
require: contract
brokers: 2
topics:
  - name: orders
    partitions: 1
    replication-factor: 2
    replicas: [[1, 2]]
    config: {min.insync.replicas: 1, unclean.leader.election.enable: true}
workload: {name: log, producers: 2, in-flight: 4, consumers: 1, rate: 20}
time-limit: 26s
faults:
  - {id: first-alone, when: {acked: 20}, cut: {from: 2, to: 1}, for: 7s}
  - {id: first-killed, when: {injected: first-alone, delay: 6s}, kill: 1, restart-after: 7s}
  - {id: deletion, when: {injected: first-killed, delay: 4s}, delete-records: {partition: orders-0, keep: 5}}
  - {id: second-killed, when: {witnessed: deletion, delay: 500ms}, kill: 2, restart-after: 7s}
  - {id: second-leads, after: {fault: second-killed, delay: 4s}, elect: {partition: orders-0, leader: 2}}
seed: 1
reproduces:
  ticket: kafka-deleted-epoch-start
  releases: [4.4.0]
  anomalies: [missed-truncation, replica-divergence, epoch-regression, nonmonotonic-send]
  step: broker 2 continued to replicate orders-0 without truncating
