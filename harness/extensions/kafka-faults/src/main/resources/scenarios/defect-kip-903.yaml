name: defect-kip-903
about: >
  A late request must not add a broker with an empty disk to the ISR. Broker 3 catches up after a restart, and the
  leader's AlterPartition request is held. Meanwhile broker 3 loses its disk and restarts, unable to fetch; then the
  request arrives. A controller that ignores the broker epoch (the behaviour before KIP-903) adds an empty replica to
  the ISR, and elects it when the other two are killed. Broker 1 is the initial leader, as in any new cluster.
target: target-broker
brokers: 3
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 30000, controller.socket.timeout.ms: 60000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 0, rate: 200}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 90s
after-last-heal: 8s
faults:
  - {id: leaves-isr, at: 3s, kill: 3, restart-after: 4s}
  # The hold must outlast two starts of broker 3, each of which takes 7 s in containers on two CPUs.
  - {id: rejoin-held, at: 4s, hold: {from: leader(orders-0), to: controller, api: AlterPartition, message: request, count: all}, for: 30s}
  - {id: disk-lost, when: {witnessed: rejoin-held}, wipe: 3, restart-after: 1s}
  - {id: stays-empty, when: {witnessed: rejoin-held}, stall: {from: 3, to: [1, 2]}, for: 32s}
  - {id: others-die, after: {fault: rejoin-held, delay: 1s}, kill: [1, 2], restart-after: 5s}
expect: valid
