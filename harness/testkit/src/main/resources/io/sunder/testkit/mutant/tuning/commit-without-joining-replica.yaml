name: commit-without-joining-replica
about: >
  Broker 3 catches up, and the request that adds it to the ISR is held. It then stops fetching, before the request
  arrives.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {controller.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
time-limit: 8s
min-acknowledged: 20
seed: 1
faults:
  - {at: 500ms, stall: 3-to-1, for: 2500ms}
  - {at: 2800ms, hold: {from: 1, to: controller, api: AlterPartition, message: request}, for: 3500ms}
  - {at: 3800ms, stall: 3-to-1, for: 3500ms}
