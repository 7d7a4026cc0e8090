name: held-out-3
about: >
  Both followers leave the ISR, and only broker 3 returns. More records are committed, and then both members of the ISR
  are killed.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {broker.session.timeout.ms: 900, broker.heartbeat.interval.ms: 100}
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
time-limit: 10s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, stall: {from: [2, 3], to: 1}, for: 2500ms}
  - {at: 1s, stall: 2-to-1, for: 8s}
  - {at: 5s, kill: [1, 3], restart-after: 3s}
