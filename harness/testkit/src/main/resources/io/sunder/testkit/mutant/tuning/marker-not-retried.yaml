name: marker-not-retried
about: >
  A marker reaches a broker that has just lost the leadership of its partition.
topics:
  - {name: orders, replicas: [[3, 2, 1]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[3, 2, 1]], config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, abort-percent: 0}
time-limit: 6s
recovery-limit: 20s
min-acknowledged: 20
seed: 1
faults:
  - {at: 2s, elect: {partition: __transaction_state-0, leader: 1}, optional: true}
  - {at: 3s, hold: {link: 1-to-3, api: WriteTxnMarkers, message: request}, for: 1s}
  - {at: 3500ms, elect: {partition: invoices-0, leader: 2}}
