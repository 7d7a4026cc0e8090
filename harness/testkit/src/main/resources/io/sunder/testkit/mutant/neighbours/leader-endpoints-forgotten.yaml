name: leader-endpoints-forgotten
about: A broker is restarted with an intact disk.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 5s
recovery-limit: 10s
min-acknowledged: 10
seed: 1
faults:
  - {at: 2s, stop: 2, restart-after: 1s}
