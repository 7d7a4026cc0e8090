name: kafka-uncommitted-outcome-stuck
about: >
  Coordinators complete a transaction and admit a write of the next one, from records above the high watermark. The next
  coordinator has only PrepareAbort, and repeats the marker. The partition rejects it, and the transaction never ends.
target: kafka:4.4.0
# Only __transaction_state is replicated, so broker 3's lag delays no marker and no write.
properties: {replica.lag.time.max.ms: 20000, offsets.topic.replication.factor: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 200}
topics:
  - {name: orders, partitions: 1, replication-factor: 1, replicas: [[2]], config: {min.insync.replicas: 1}}
  - {name: invoices, partitions: 1, replication-factor: 1, replicas: [[2]], config: {min.insync.replicas: 1}}
workload: {name: txn, producers: 1, in-flight: 2, consumers: 1, transactors: 1, sends: 1, abort-percent: 100, rate: 20,
           producer: {request.timeout.ms: 5000, delivery.timeout.ms: 14000, max.block.ms: 14000, transaction.timeout.ms: 15000, retry.backoff.max.ms: 100}}
time-limit: 20s
min-acknowledged: 20
faults:
  - {id: first-leads, when: {acked: 10}, elect: {partition: __transaction_state-0, leader: 1}, optional: true}
  # PrepareAbort is committed, and the producer has its next epoch. CompleteAbort waits for the marker.
  - {id: markers-wait, when: {acked: 80}, hold: {from: 1, to: 2, api: WriteTxnMarkers, message: request, count: all}, for: 1500ms}
  - {id: third-lags, when: {injected: markers-wait, delay: 1s}, hold: {from: 3, to: [1, 2], api: Fetch, message: response, count: all}, for: 7s}
  # Broker 2 loads the uncommitted CompleteAbort, and appends the next transaction's Ongoing.
  - {id: second-leads, after: {fault: markers-wait, delay: 500ms}, elect: {partition: __transaction_state-0, leader: 2}}
  # Broker 1 loads the uncommitted Ongoing, and admits a write with the new epoch.
  - {id: first-again, when: {injected: second-leads, delay: 1500ms}, elect: {partition: __transaction_state-0, leader: 1}}
  # Broker 3 has neither record, and repeats the marker.
  - {id: third-leads, when: {injected: first-again, delay: 1500ms}, elect: {partition: __transaction_state-0, leader: 3}}
seed: 1
reproduces:
  ticket: kafka-uncommitted-outcome
  releases: [4.4.0]
  anomalies: [no-progress]
  step: committed no transaction between
  error: which is <= the last seen epoch
