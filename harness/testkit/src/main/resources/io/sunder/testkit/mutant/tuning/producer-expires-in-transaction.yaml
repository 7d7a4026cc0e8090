name: producer-expires-in-transaction
about: >
  A transaction stays open for longer than producer.id.expiration.ms.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {producer.id.expiration.ms: 1000, producer.id.expiration.check.interval.ms: 200}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, abort-percent: 0}
time-limit: 6s
recovery-limit: 15s
min-acknowledged: 20
seed: 1
faults:
  - {at: 2s, hold: {links: client, api: EndTxn, message: request}, for: 2s}
