name: transactions-coordinator-killed
about: >
  The transaction coordinator is killed, and later the group coordinator is paused. Clients read orders, write invoices
  and commit both in one transaction; they abort one in ten. No consumer may see a record of an aborted transaction,
  only part of a committed one, or a record before its commit.
target: kafka:4.4.0
topics:
  - {name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}
  - {name: invoices, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}
properties: {transaction.abort.timed.out.transaction.cleanup.interval.ms: 1000}
workload: {name: txn, producers: 2, in-flight: 2, consumers: 2, transactors: 3, sends: 3, rate: 300}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 36s
after-last-heal: 5s
faults:
  - {id: coordinator-killed, when: {acked: 600}, kill: txn-coordinator(sunder-transactor-1), restart-after: 5s}
  - {id: group-coordinator-paused, after: {fault: coordinator-killed, delay: 3s}, pause: coordinator(sunder), for: 5s}
expect: valid
