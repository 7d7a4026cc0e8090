name: kafka-stale-voters
about: >
  A controller that truncates its metadata log misses two voter changes, and is then elected by two of five voters.
  With the bug, both sides of a network partition acknowledge metadata changes, and those of one side are lost.
target: kafka:4.4.0
brokers: 2
controllers: 5
properties:
  # Controller 101 is elected first.
  controller.quorum.election.timeout.ms: 3000
  controller.quorum.election.timeout.ms@101: 100
  # It has three seconds to append records that it cannot commit.
  controller.quorum.fetch.timeout.ms@101: 2000
  controller.quorum.fetch.timeout.ms@102: 3000
  controller.quorum.fetch.timeout.ms@103: 3200
topics:
  - {name: orders, partitions: 1, replication-factor: 2}
workload: {name: log, rate: 20, producers: 1, in-flight: 4, consumers: 1, metadata-rate: 50}
time-limit: 1m
after-last-heal: 1s
min-acknowledged: 20
faults:
  # Three voters remain. While 101 appends records that it cannot commit, a new leader adds the other two again.
  - {id: three-voters, when: {acked: 5}, remove-voter: [104, 105], for: 1500ms}
  - {id: deposed, when: {witnessed: three-voters, delay: 300ms}, isolate: {node: 101, effect: cut}, for: 6s}
  - {id: split, after: {fault: deposed, delay: 2s}, halves: {side: [1, 101, 102], effect: cut}, for: 8s}
seed: 3
reproduces:
  ticket: kafka-voters-lost
  releases: [4.4.0]
  anomalies: [vanished-read, nonmonotonic-poll, committed-truncation, lost-metadata, stale-voters, node-exit]
  step: leads epoch .* with the voters .*, although its log has the voters
