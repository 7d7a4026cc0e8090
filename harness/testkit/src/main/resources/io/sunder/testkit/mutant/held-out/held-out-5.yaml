name: held-out-5
about: >
  Broker 2 shuts down while transactions are open that are then aborted. It restarts from its snapshot, and is elected.
topics:
  - {name: orders, partitions: 3, replicas: [[1, 2, 3], [1, 2, 3], [1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 3, abort-percent: 70}
time-limit: 9s
min-acknowledged: 20
seed: 1
faults:
  - {at: 0s, delay: {links: client, api: EndTxn, message: request, count: all, latency: 500ms}}
  - {at: 3500ms, stop: 2, restart-after: 500ms}
  - {at: 8s, elect: {partition: invoices-0, leader: 2}}
