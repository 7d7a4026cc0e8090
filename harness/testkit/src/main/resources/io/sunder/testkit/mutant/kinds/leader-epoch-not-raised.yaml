name: leader-epoch-not-raised
about: Another replica of the ISR is elected.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 3s
recovery-limit: 15s
min-acknowledged: 10
seed: 1
faults:
  - {at: 1s, elect: {partition: orders-0, leader: 2}}
