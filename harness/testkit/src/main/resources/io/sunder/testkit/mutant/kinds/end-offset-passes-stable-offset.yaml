name: end-offset-passes-stable-offset
about: Transactions stay open while a client requests end offsets.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, processing-time: 300ms}
time-limit: 4s
min-acknowledged: 20
seed: 1
