name: defect-rp-6018
about: >
  The followers of the transactions' output partition stop fetching, and then its leader is killed. The coordinators are
  on other brokers and continue. If that leader acknowledged unreplicated writes (Redpanda 6018), their transactions
  commit without them.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, partitions: 1, replication-factor: 3, replicas: [[2, 3, 1]], config: {min.insync.replicas: 2}}
properties: {replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000}
workload: {name: txn, producers: 1, in-flight: 2, consumers: 2, transactors: 6, sends: 3, abort-percent: 0, rate: 100}
min-acknowledged: 50
time-limit: 18s
faults:
  - {id: fetches-stall, at: 6s, stall: {from: followers(invoices-0), to: leader(invoices-0)}, for: 6s}
  - {id: leader-dies, at: 7500ms, kill: leader(invoices-0), restart-after: 6s}
expect: valid
