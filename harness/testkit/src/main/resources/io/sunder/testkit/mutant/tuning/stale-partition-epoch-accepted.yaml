name: stale-partition-epoch-accepted
about: >
  The request that adds broker 3 to the ISR is held, and its retry succeeds. The first one arrives after broker 3 has
  left the ISR again.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
time-limit: 10s
min-acknowledged: 20
seed: 1
faults:
  - {at: 500ms, stall: 3-to-1, for: 2500ms}
  - {at: 2800ms, hold: {from: 1, to: controller, api: AlterPartition, message: request}, for: 5500ms}
  - {at: 5s, stall: 3-to-1, for: 4500ms}
