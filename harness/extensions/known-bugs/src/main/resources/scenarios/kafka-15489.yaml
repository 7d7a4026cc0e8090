name: kafka-15489
about: >
  KAFKA-15489: the active controller is cut off from the other voters, but not from the brokers. It does not resign, so
  the brokers never hear of the election that follows the death of a partition's leader.
target: kafka:3.6.2
controllers: 3
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 10}
after-last-heal: 3s
min-acknowledged: 20
faults:
  - {id: quorum-split, at: 2s, isolate: {node: controller, links: quorum}, for: 1s, until: recovered}
  - {id: leader-dies, at: 6s, kill: 1, for: 1s, until: recovered}
reproduces:
  ticket: KAFKA-15489
  releases: [3.6.2]
  unaffected: kafka:3.7.0
  anomalies: [no-progress]
  step: stayed in the ISR
