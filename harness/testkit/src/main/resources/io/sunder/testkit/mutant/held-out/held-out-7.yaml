name: held-out-7
about: >
  A commit is held until its member has left the group, and another member has taken over its partition.
topics:
  - {name: orders, partitions: 2, replicas: [[1, 2, 3], [1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 2, abort-percent: 0,
           producer: {request.timeout.ms: 10000, delivery.timeout.ms: 20000, transaction.timeout.ms: 20000},
           consumer: {max.poll.interval.ms: 1000, heartbeat.interval.ms: 100}}
time-limit: 8s
min-acknowledged: 20
seed: 1
faults:
  - {at: 3s, hold: {links: client, api: EndTxn, message: request, transactional-id: sunder-transactor-1}, for: 3s}
