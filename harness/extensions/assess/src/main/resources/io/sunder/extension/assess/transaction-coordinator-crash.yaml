name: transaction-coordinator-crash
about: The broker that coordinates the transactions of a producer is killed.
topics: [{name: input}, {name: orders}]
workload: {name: txn, transactors: 1, abort-percent: 0, rate: 20}
require: [durability]
max-unavailable: 20s
time-limit: 2m
after-last-heal: 8s
faults:
  - {id: crash, at: 10s, kill: txn-coordinator(sunder-transactor-1), restart-after: 35s}
