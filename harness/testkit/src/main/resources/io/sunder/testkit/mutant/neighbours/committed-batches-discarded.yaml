name: committed-batches-discarded
about: A compacted topic with aborted transactions is cleaned while a follower is away.
brokers: 2
topics:
  - {name: orders, replicas: [[1, 2]], config: {min.insync.replicas: 1}}
  - {name: ledger, replicas: [[1, 2]], config: {min.insync.replicas: 1, cleanup.policy: compact}}
properties: {log.cleaner.backoff.ms: 200, transaction.state.log.min.isr: 1, min.insync.replicas: 1}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, transactors: 2, abort-percent: 50, rate: 30, record-keys: 100000}
unchecked-settings: [cleanup.policy] # only aborted records may go
time-limit: 7s
min-acknowledged: 10
seed: 1
faults:
  - {id: cleaner, when: {acked: 30}, clean: {topic: ledger, segment: 500ms}, for: 4s, optional: true}
  - {id: away, when: {acked: 30, delay: 1s}, cut: 2-to-1, for: 3s}
