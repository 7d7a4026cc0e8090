name: commit-below-min-isr
about: >
  Both followers stop fetching and leave the ISR while records are waiting. A consumer reads these, and the leader is
  killed.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {broker.session.timeout.ms: 900, broker.heartbeat.interval.ms: 100}
workload: {name: log, producers: 4, in-flight: 4, consumers: 1, rate: 50}
time-limit: 7s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, blackhole: {from: [2, 3], to: 1}, for: 4s}
  - {at: 3500ms, kill: 1, restart-after: 2500ms}
