name: snapshot-forgets-isr
about: The controller restarts from a snapshot that was taken while broker 2 was outside the ISR.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
properties: {metadata.log.max.snapshot.interval.ms: 500}
time-limit: 13s
min-acknowledged: 20
seed: 1
faults:
  - {at: 500ms, cut: {from: 2, to: [1, 3]}, for: 11s}
  - {at: 4s, kill: controller, restart-after: 500ms}
  - {at: 7s, kill: 1, restart-after: 3s}
