name: kafka-removed-voter-ack
about: >
  The active controller removes a voter whose BeginQuorumEpoch response is still in flight. With the bug, it exits with
  an IllegalArgumentException when the response arrives.
target: kafka:4.4.0
brokers: 1
# With three, the one remaining voter would have no majority after the exit.
controllers: 4
properties:
  # Controller 101 is elected first.
  controller.quorum.election.timeout.ms: 3000
  controller.quorum.election.timeout.ms@101: 100
  # Kafka's defaults. The response must arrive within the request timeout.
  controller.quorum.fetch.timeout.ms: 2000
  controller.quorum.request.timeout.ms: 2000
topics: [{name: orders, partitions: 1, replication-factor: 1}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 30s
after-last-heal: 1s
min-acknowledged: 10
faults:
  # The leader sends BeginQuorumEpoch to a voter that has not fetched for half of the fetch timeout.
  # That happens 1 to 2.5 s after the fetches are held.
  - {id: silent, when: {acked: 5}, hold: {from: 103, to: 101, api: Fetch, message: request, count: all}, for: 2900ms}
  - {id: late, when: {injected: silent}, hold: {from: 101, to: 103, api: BeginQuorumEpoch, message: response}, for: 2900ms}
  - {id: removed, when: {injected: late, delay: 2600ms}, remove-voter: 103, for: 1s}
seed: 1
reproduces:
  ticket: kafka-removed-voter-ack
  releases: [4.4.0]
  anomalies: [node-exit]
  step: Unexpected acknowledgement from non-voter
