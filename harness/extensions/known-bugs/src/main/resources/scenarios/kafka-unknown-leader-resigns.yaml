name: kafka-unknown-leader-resigns
about: >
  Controller 103 misses that 102 has become a voter, and that it has been elected. With the bug, 103 exits with an
  IllegalArgumentException when 102 resigns.
target: kafka:4.4.0
brokers: 1
controllers: 3
properties:
  # Controller 101 is elected first.
  controller.quorum.election.timeout.ms: 3000
  controller.quorum.election.timeout.ms@101: 100
  # Kafka's default.
  controller.quorum.fetch.timeout.ms: 2000
topics: [{name: orders, partitions: 1, replication-factor: 1}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 30s
after-last-heal: 1s
min-acknowledged: 10
faults:
  # The heal adds 102 to the voters again.
  - {id: removed, when: {acked: 5}, remove-voter: 102, for: 1s}
  - {id: behind, when: {injected: removed, delay: 700ms}, cut: {from: 103, to: [101, 102]}, for: 11s}
  # 102 is elected with the vote of 103, and resigns because no voter fetches from it.
  - {id: unannounced, after: {fault: removed}, close: {link: 102-to-103, api: BeginQuorumEpoch, message: request, count: all}, for: 10s}
  - {id: deposed, after: {fault: removed, delay: 500ms}, isolate: {node: 101, effect: cut}, for: 9s}
seed: 1
reproduces:
  ticket: kafka-unknown-leader-resigns
  releases: [4.4.0]
  anomalies: [node-exit]
  step: Unknown leader endpoints
