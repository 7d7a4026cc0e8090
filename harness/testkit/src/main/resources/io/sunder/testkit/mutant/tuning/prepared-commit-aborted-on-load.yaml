name: prepared-commit-aborted-on-load
about: >
  The coordinator acknowledges a commit, and is replaced before it has delivered the markers.
topics:
  - {name: orders, replicas: [[3, 2, 1]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[3, 2, 1]], config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, abort-percent: 0}
time-limit: 6s
min-acknowledged: 20
seed: 1
faults:
  - {at: 2s, elect: {partition: __transaction_state-0, leader: 1}, optional: true}
  - {at: 3s, drop: {link: 1-to-3, api: WriteTxnMarkers, message: request, count: all}, for: 2s}
  - {at: 4s, elect: {partition: __transaction_state-0, leader: 2}}
