name: kafka-19522
about: >
  KAFKA-19522: the last known leader is elected when it registers, while it is still fenced, and dies again. The other
  replicas must wait for its session to end.
target: kafka:4.0.0
features: {eligible.leader.replicas.version: 1}
properties: {broker.session.timeout.ms: 15000}
topics: [{name: orders, config: {min.insync.replicas: 1, unclean.leader.election.enable: true}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 5}
# Every release loses records in the unclean election that ends the outage.
require: contract
max-unavailable: 27s
min-acknowledged: 3
nodes: {last: leader(orders-0), others: followers(orders-0)}
faults:
  - wait: {acked: 3}
  - {id: others-leave, stop: others}
  - wait: 4s
  - {id: last-dies, kill: last}
  - wait: 18s
  - heal: [others-leave, last-dies]
  - wait: {event: {is: registration, broker: last}}
  - {kill: last, restart-after: 25s}
reproduces:
  ticket: KAFKA-19522
  releases: [4.0.0]
  unaffected: kafka:4.1.0
  anomalies: [ineligible-leader, unavailable]
  step: elected broker .* although it was fenced
