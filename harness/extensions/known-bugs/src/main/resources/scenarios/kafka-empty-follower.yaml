name: kafka-empty-follower
about: >
  A replica whose log is empty has no leader epoch, so it cannot notice that it has diverged. After an unclean election
  it skips committed records, joins the ISR without them, and loses them in a clean election.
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
time-limit: 34s
faults:
  - {id: alone, when: {acked: 20}, cut: {from: 2, to: 1}, for: 12s}
  - {id: quiet, when: {injected: alone, delay: 6s}, cut: {from: client, to: 1}, for: 6s}
  - {id: deletion, when: {injected: quiet, delay: 1s}, delete-records: {partition: orders-0, keep: 0}}
  - {id: stopped, when: {witnessed: deletion, delay: 500ms}, stop: 1, restart-after: 14s}
  - {id: returned, after: {fault: stopped, delay: 4s}, elect: {partition: orders-0, leader: 1}}
seed: 1
reproduces:
  ticket: kafka-empty-follower
  releases: [4.4.0]
  anomalies: [missed-truncation, vanished-read]
  step: broker 1 continued to replicate orders-0 without truncating
