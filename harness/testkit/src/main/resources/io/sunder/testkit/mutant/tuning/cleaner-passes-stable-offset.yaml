name: cleaner-passes-stable-offset
about: >
  Transactions on a compacted topic stay open for several segments, and most of them are aborted.
topics:
  - {name: orders, partitions: 3, replicas: [[1, 2, 3], [1, 2, 3], [1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2, cleanup.policy: compact, segment.ms: 200, min.cleanable.dirty.ratio: 0.01}}
properties: {log.cleaner.backoff.ms: 100}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 5, sends: 6, abort-percent: 70, record-keys: 60}
time-limit: 7s
min-acknowledged: 20
seed: 1
faults:
  - {at: 0s, delay: {links: client, api: EndTxn, message: request, count: all, latency: 600ms}}
