name: clean-marker-kept
about: A graceful restart, and later a power failure.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
time-limit: 10s
min-acknowledged: 20
seed: 1
faults:
  - {id: clean, at: 1s, stop: 2, restart-after: 500ms}
  - {id: crash, after: {fault: clean, delay: 2s}, power-loss: 2, restart-after: 500ms}
  - {after: {fault: crash, delay: 4s}, optional: true, elect: {partition: orders-0, leader: 2}}
