name: kafka-20734
about: >
  KAFKA-20734: the coordinator treats a leaderless partition as deleted, skips its markers, and completes the
  transaction. The records stay open in that partition, and the same producer's next transaction commits or aborts them.
  Affects 4.3.0 to 4.4.0, but not 4.2.1.
target: kafka:4.4.0
topics:
  # Whichever broker stops, one partition of the output topic invoices has no leader.
  - {name: orders, partitions: 1, replication-factor: 1, replicas: [[2]], config: {min.insync.replicas: 1}}
  - {name: invoices, partitions: 3, replication-factor: 1, replicas: [[1], [2], [3]], config: {min.insync.replicas: 1}}
workload: {name: txn, producers: 1, in-flight: 2, consumers: 2, transactors: 10, sends: 6, abort-percent: 50, rate: 200,
           producer: {request.timeout.ms: 6000, delivery.timeout.ms: 20000, transaction.timeout.ms: 25000}}
unchecked-settings: [rate] # with in-flight, only an upper limit
# On a busy machine the broker takes 15 s to restart, and the group must be served after that.
time-limit: 34s
recovery-limit: 90s
faults:
  # Makes all open transactions end while the partition has no leader.
  - {id: ends-held, when: {acked: 200}, not-before: 6s, hold: {links: client, api: EndTxn, message: request, count: all}, for: 3500ms}
  - {id: no-leader, when: {acked: 200, delay: 1500ms}, not-before: 6s, stop: not(leader(__transaction_state-0)), restart-after: 1s}
seed: 2
reproduces:
  ticket: KAFKA-20734
  releases: [4.4.0]
  unaffected: kafka:4.2.1
  anomalies: [G1a, torn-txn]
  step: although its transaction aborted
  error: 'Couldn''t find leader endpoint .* likely deleted already'
