name: held-out-8
about: >
  Most transactions on a compacted topic are aborted, and its keys are rarely written.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2, cleanup.policy: compact, segment.ms: 200, min.cleanable.dirty.ratio: 0.01}}
properties: {log.cleaner.backoff.ms: 100}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, sends: 3, abort-percent: 70, record-keys: 60}
time-limit: 6s
min-acknowledged: 20
seed: 1
faults:
  - {at: 0s, delay: {links: client, api: EndTxn, message: request, count: all, latency: 20ms}}
