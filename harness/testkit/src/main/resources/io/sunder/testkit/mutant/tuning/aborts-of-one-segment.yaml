name: aborts-of-one-segment
about: >
  Segments are so short that a transaction and its abort marker are often in different ones.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2, segment.ms: 100}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, abort-percent: 50}
time-limit: 5s
min-acknowledged: 20
seed: 1
faults:
  - {at: 0s, delay: {links: client, api: EndTxn, message: request, count: all, latency: 150ms}}
