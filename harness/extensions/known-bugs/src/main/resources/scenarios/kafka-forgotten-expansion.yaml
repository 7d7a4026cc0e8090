name: kafka-forgotten-expansion
about: >
  A leader forgets a pending ISR expansion, and acknowledges records that the new member does not have. Broker 1 removes
  broker 3 from the ISR, and later proposes to add it again. Only then does it receive the metadata record of the
  removal, which resets its ISR. It commits records without broker 3, the controller accepts the delayed request, and
  broker 3 is elected when broker 1 is killed.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[1, 3, 2]], config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 3000, controller.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 0, rate: 20}
time-limit: 50s
after-last-heal: 1s
min-acknowledged: 20
faults:
  - {id: expansion-held, when: {acked: 40}, hold: {from: 1, to: controller, api: AlterPartition, message: request, nth: 2}, for: 17s}
  - {id: metadata-held, when: {acked: 40}, hold: {from: 1, to: controller, api: Fetch, message: response, count: all}, for: 11s}
  - {id: third-leaves, when: {acked: 40}, stall: {from: 3, to: 1}, for: 6s}
  - {id: third-lags, when: {witnessed: expansion-held}, stall: {from: 3, to: 1}, for: 14s}
  - {id: leader-dies, when: {event: {is: isr-expand, partition: orders-0}}, kill: 1, restart-after: 5s}
seed: 1
reproduces:
  ticket: kafka-forgotten-expansion
  releases: [3.9.0, 4.4.0]
  anomalies: [premature-isr-join, lost-write, committed-truncation]
  step: added broker 3 to the ISR .*, although it lacked the committed offsets
