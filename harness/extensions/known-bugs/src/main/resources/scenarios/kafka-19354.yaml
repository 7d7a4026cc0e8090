name: kafka-19354
about: >
  A broker's only bootstrap server is not the quorum's leader, and the broker is disconnected from the leader for longer
  than its fetch timeout. With the bug, it then fetches only from the bootstrap server, and receives no more metadata.
  Affects 3.9 to 4.1.
target: kafka:3.9.1
brokers: 2
controllers: 3
properties:
  # Controller 101 is elected first.
  controller.quorum.election.timeout.ms: 3000
  controller.quorum.election.timeout.ms@101: 100
  controller.quorum.bootstrap.servers@2: 102
topics: [{name: orders, partitions: 1, replication-factor: 1, replicas: [[1]]}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 10, metadata-rate: 2}
time-limit: 30s
after-last-heal: 1s
recovery-limit: 45s
min-acknowledged: 10
faults:
  - {when: {acked: 5}, cut: {from: 2, to: controller}, for: 2s}
seed: 1
reproduces:
  ticket: KAFKA-19354
  releases: [3.9.1]
  unaffected: kafka:4.4.0
  anomalies: [stalled-metadata]
  step: had not received a metadata write
