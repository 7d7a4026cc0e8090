name: kafka-20734
about: >
  KAFKA-20734: the coordinator takes a partition without a leader for a deleted one, skips its markers, and calls the transaction complete. The records stay open
  in that partition, and the next transaction of the same producer decides what becomes of them. In 4.3.0 to 4.4.0; not in 4.2.1.
target: kafka:4.4.0
topics:
  # Whichever broker stops, a partition of invoices, which transactions write, has no leader.
  - {name: orders, partitions: 1, replication-factor: 1, replicas: [[2]], config: {min.insync.replicas: 1}}
  - {name: invoices, partitions: 3, replication-factor: 1, replicas: [[1], [2], [3]], config: {min.insync.replicas: 1}}
workload: {name: txn, producers: 1, in-flight: 2, consumers: 2, transactors: 10, sends: 6, abort-percent: 50, rate: 200,
           producer: {request.timeout.ms: 6000, delivery.timeout.ms: 20000, transaction.timeout.ms: 25000}}
# On a busy machine the broker takes 15 s to come back, and the group has to be served after that.
time-limit: 34s
recovery-limit: 90s
faults:
  # So that all open transactions end while the partition has no leader.
  - {id: ends-held, when: {acked: 200}, not-before: 6s, hold: {links: client, api: EndTxn, message: request, count: all}, for: 3500ms}
  - {id: no-leader, when: {acked: 200, delay: 1500ms}, not-before: 6s, stop: not(leader(__transaction_state-0)), restart-after: 1s}
expect: valid
