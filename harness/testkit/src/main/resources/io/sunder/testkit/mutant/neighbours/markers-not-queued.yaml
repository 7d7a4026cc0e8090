name: markers-not-queued
about: Transactions end, and a partition is later without a leader.
brokers: 2
topics: [{name: orders, replicas: [[1]]}, {name: invoices, replicas: [[2]]}]
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, transactors: 2, abort-percent: 50, rate: 30}
time-limit: 6s
recovery-limit: 15s
min-acknowledged: 10
seed: 1
faults:
  - {at: 3s, stop: 2, restart-after: 1s}
