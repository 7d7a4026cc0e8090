name: kafka-uncommitted-outcome
about: >
  A new transaction coordinator writes commit markers for a PrepareCommit record above the high watermark. The next
  coordinator lacks that record, and aborts the transaction in the remaining partitions.
target: kafka:4.4.0
properties: {replica.lag.time.max.ms: 10000, transaction.abort.timed.out.transaction.cleanup.interval.ms: 200}
topics:
  - {name: orders, partitions: 4, replication-factor: 2, replicas: [[2, 1], [2, 1], [2, 1], [2, 1]], config: {min.insync.replicas: 2}}
  - {name: invoices, partitions: 2, replication-factor: 2, replicas: [[2, 1], [3, 1]], config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 2, consumers: 1, transactors: 2, sends: 4, abort-percent: 0, rate: 20,
           producer: {request.timeout.ms: 3000, delivery.timeout.ms: 4000, transaction.timeout.ms: 4000}}
time-limit: 14s
min-acknowledged: 20
faults:
  - {id: first-leads, when: {acked: 10}, elect: {partition: __transaction_state-0, leader: 1}, optional: true}
  # Every transaction is open on all replicas before broker 3 falls behind, and only its outcome is missing there.
  - {id: ends-wait, when: {acked: 80}, hold: {links: client, api: EndTxn, message: request, count: all}, for: 1s}
  - {id: third-lags, when: {injected: ends-wait, delay: 800ms}, hold: {from: 3, to: [1, 2], api: Fetch, message: response, count: all}, for: 2s}
  - {id: markers-late, when: {injected: third-lags}, hold: {from: 2, to: 3, api: WriteTxnMarkers, message: request, count: all}, for: 5s}
  # The transactions time out before their producers can repeat the commit.
  - {id: retries-late, after: {fault: ends-wait, delay: 200ms}, hold: {links: client, api: EndTxn, message: request, count: all}, for: 4s}
  - {id: second-leads, when: {injected: retries-late}, elect: {partition: __transaction_state-0, leader: 2}}
  - {id: third-leads, when: {injected: second-leads, delay: 700ms}, elect: {partition: __transaction_state-0, leader: 3}}
seed: 1
reproduces:
  ticket: kafka-uncommitted-outcome
  releases: [4.4.0]
  anomalies: [torn-txn]
  step: must have committed, because one of its records was read
  error: state is COMPLETE_ABORT, but received transaction marker result to send. COMMIT
