name: defect-kip-903
about: >
  A late request must not add a broker with an empty disk to the ISR. Broker 3 catches up after a restart, and the
  leader's AlterPartition request is held. Meanwhile broker 3 loses its disk and restarts, unable to fetch; then the
  request arrives. A controller that ignores the broker epoch (the behaviour before KIP-903) adds an empty replica to
  the ISR, and elects it when the other two are killed. Broker 1 is the initial leader, as in any new cluster.
target: target-broker
brokers: 3
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 30000, controller.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 0, rate: 200}
time-limit: 32s
faults:
  - {id: leaves-isr, at: 3s, kill: 3, restart-after: 4s}
  - {id: rejoin-held, at: 4s, hold: {from: leader(orders-0), to: controller, api: AlterPartition, message: request, count: all}, for: 14s}
  - {id: disk-lost, at: 12s, wipe: 3, restart-after: 1s}
  - {id: stays-empty, at: 12500ms, stall: {from: 3, to: [1, 2]}, for: 11s}
  - {id: others-die, at: 19s, kill: [1, 2], restart-after: 5s}
expect: valid
