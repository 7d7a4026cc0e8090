name: min-isr-ignored
about: Both followers stop fetching, and leave the ISR. Nobody is killed.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, in-flight: 4, consumers: 1, rate: 50}
time-limit: 6s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, blackhole: {from: [2, 3], to: 1}, for: 4s}
