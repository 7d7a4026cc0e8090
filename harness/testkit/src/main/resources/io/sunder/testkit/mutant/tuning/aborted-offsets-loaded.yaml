name: aborted-offsets-loaded
about: >
  A commit fails, so a new session aborts the transaction. The group coordinator changes before that session has fetched
  its offsets.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, abort-percent: 0}
time-limit: 7s
min-acknowledged: 20
seed: 1
faults:
  - {at: 3s, error: {links: client, api: EndTxn, code: INVALID_TXN_STATE}, for: 500ms}
  - {at: 3s, hold: {links: client, api: OffsetFetch, message: request, count: all}, for: 2s}
  - {at: 4200ms, elect: {partition: __consumer_offsets-0, leader: isr-follower(__consumer_offsets-0)}}
