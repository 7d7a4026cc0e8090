name: ack-before-replication
about: >
  The followers of the transactions' output partition stop fetching, and then its leader is killed.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[2, 3, 1]], config: {min.insync.replicas: 2}}
properties: {replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 2, abort-percent: 0}
time-limit: 10s
min-acknowledged: 20
seed: 1
faults:
  - {at: 3s, stall: {from: followers(invoices-0), to: leader(invoices-0)}, for: 5s}
  - {at: 4s, kill: leader(invoices-0), restart-after: 5s}
