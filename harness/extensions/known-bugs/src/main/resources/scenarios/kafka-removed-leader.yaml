name: kafka-removed-leader
about: >
  The active controller removes itself from the voters, and that change is committed after the request has timed out.
  With the bug, it keeps leading, and cannot be added again.
target: kafka:4.4.0
brokers: 1
controllers: 3
properties:
  # Controller 101 is elected first.
  controller.quorum.election.timeout.ms: 3000
  controller.quorum.election.timeout.ms@101: 100
  # The removal times out, but no fetch timeout causes an election.
  controller.quorum.request.timeout.ms: 1000
  controller.quorum.fetch.timeout.ms: 2000
topics: [{name: orders, partitions: 1, replication-factor: 1}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 10, metadata-rate: 5}
time-limit: 30s
after-last-heal: 1s
recovery-limit: 10s
min-acknowledged: 10
faults:
  # Both remaining voters must have the new voter set before it is committed.
  - {id: slow, when: {acked: 10}, hold: {from: 103, to: 101, api: Fetch, message: request, count: all}, for: 1400ms}
  - {id: removed, when: {injected: slow}, remove-voter: 101, for: 6s}
  # Without an election, the heal could not add controller 101 again.
  - {id: deposed, when: {witnessed: removed, delay: 3s}, kill: 101, restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-removed-leader
  releases: [4.4.0]
  anomalies: [removed-leader]
  step: although its removal is committed
