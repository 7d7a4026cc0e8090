name: kafka-deleted-epoch-hole
about: >
  A crash undoes a deletion of records, but not its effect on the leader epoch checkpoint. After unclean elections, the
  broker truncates into its first batch, and joins the ISR without the leader's first records. Once it is elected,
  consumers miss them.
target: kafka:4.4.0
require: contract
brokers: 2
properties: {unclean.leader.election.interval.ms: 500}
topics:
  - name: orders
    partitions: 1
    replication-factor: 2
    replicas: [[1, 2]]
    config: {min.insync.replicas: 1, unclean.leader.election.enable: true}
workload: {name: log, producers: 1, in-flight: 64, consumers: 1, rate: 20}
time-limit: 22s
faults:
  - {id: second-wiped, when: {acked: 10}, wipe: 2, restart-after: 3s}
  - {id: first-killed, when: {injected: second-wiped}, kill: 1, restart-after: 12s}
  - {id: deletion, when: {injected: first-killed, delay: 8s}, delete-records: {partition: orders-0, keep: 5}}
  - {id: second-killed, when: {witnessed: deletion, delay: 500ms}, kill: 2, restart-after: 7s}
  - {id: second-leads, after: {fault: second-killed, delay: 4s}, elect: {partition: orders-0, leader: 2}}
seed: 1
reproduces:
  ticket: kafka-deleted-epoch-start
  releases: [4.4.0]
  anomalies: [vanished-read, replica-divergence]
  step: and nothing on replica 2
