name: leader-killed
topics: [{name: payments, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {producers: 1, consumers: 1, rate: 20}
faults:
  - {id: leader-dies, at: 3s, kill: leader(payments-0), restart-after: 3s}
