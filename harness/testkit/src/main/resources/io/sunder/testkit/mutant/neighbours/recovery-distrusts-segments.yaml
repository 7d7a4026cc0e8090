name: recovery-distrusts-segments
about: All brokers crash, with healthy disks and several segments.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2, segment.ms: 500}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 7s
min-acknowledged: 10
seed: 1
faults:
  - {at: 2s, kill: [1, 2, 3], restart-after: 1s}
