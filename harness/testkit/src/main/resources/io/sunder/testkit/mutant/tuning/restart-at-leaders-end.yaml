name: restart-at-leaders-end
about: The log start offset passes an absent follower, which returns to the ISR but never leads.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
time-limit: 10s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, cut: 3-to-1, for: 5s}
  - {at: 4s, delete-records: {partition: orders-0, keep: 50}}
