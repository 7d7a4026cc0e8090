name: kafka-15489
about: >
  KAFKA-15489: the active controller is cut off from the other voters, but not from the brokers. It does not resign, so
  the brokers never hear of the election that follows the death of a partition's leader. Only max-unavailable shows it.
target: kafka:3.6.2
controllers: 3
topics: [{name: orders, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 10}
max-unavailable: 15s
min-acknowledged: 20
nodes: {active: controller, old: leader(orders-0)}
faults:
  - wait: {acked: 20}
  - isolate: {node: active, links: quorum}
  - wait: 12s
  - kill: old
  - wait: 28s
reproduces:
  ticket: KAFKA-15489
  releases: [3.6.2]
  unaffected: kafka:3.7.0
  anomalies: [unavailable]
  step: although the limit is
