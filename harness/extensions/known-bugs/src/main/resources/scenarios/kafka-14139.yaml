name: kafka-14139
about: >
  KAFKA-14139: a late AlterPartition request adds a broker with an empty disk to the ISR. Broker 2 catches up after a
  restart, and the leader's request is held. Meanwhile broker 2 loses its disk and restarts, unable to fetch. The request
  arrives, the leader is killed, and broker 2 is elected. Fixed in 3.5.0 by the broker epochs of KIP-903.
target: kafka:3.4.1
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 90000, controller.socket.timeout.ms: 90000, request.timeout.ms: 90000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 1, rate: 20}
time-limit: 90s
after-last-heal: 2s
min-acknowledged: 20
faults:
  - {id: fenced, when: {acked: 30}, hold: {from: 2, to: controller, api: BrokerHeartbeat, message: request, count: all}, for: 5s}
  - {id: rejoin-held, when: {event: {is: isr-expand-request, broker: 2}}, hold: {from: 1, to: controller, api: AlterPartition, message: request, count: all}, for: 25s}
  - {id: disk-lost, when: {witnessed: rejoin-held}, wipe: 2, restart-after: 1s}
  - {id: stays-empty, when: {witnessed: rejoin-held}, hold: {from: 2, to: 1, api: Fetch, message: request, count: all}, for: 32s}
  - {id: leader-dies, after: {fault: rejoin-held, delay: 1s}, kill: 1, restart-after: 5s}
seed: 1
reproduces:
  ticket: KAFKA-14139
  releases: [3.4.1]
  unaffected: kafka:3.5.0
  anomalies: [unsafe-truncation, vanished-read, nonmonotonic-poll, committed-truncation]
  step: broker 2 truncated the committed offsets 0-\d+ of orders-0, and was elected without them
