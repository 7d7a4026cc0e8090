name: held-out-2
about: >
  The last member of the ISR loses its unflushed records, and restarts while the other eligible replicas are fenced.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {broker.session.timeout.ms: 900, broker.heartbeat.interval.ms: 100}
workload: {name: log, producers: 2, in-flight: 4, consumers: 0, rate: 50}
time-limit: 9s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, cut: {from: [2, 3], to: 1}, for: 5s}
  - {at: 3s, cut: {from: [2, 3], to: controller}, for: 4500ms}
  - {at: 4s, lose-unflushed: 1, restart-after: 1200ms}
