name: read-passes-stable-offset
about: >
  Half of all transactions are aborted, and their EndTxn requests are delayed, so consumers fetch while they are open.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, abort-percent: 50}
time-limit: 5s
min-acknowledged: 20
seed: 1
faults:
  - {at: 0s, delay: {links: client, api: EndTxn, message: request, count: all, latency: 200ms}}
