name: commit-refused
about: >
  Three EndTxn requests fail with INVALID_TXN_STATE and never reach the coordinator. Their producers fail, and the
  replacement producers abort the open transactions. No consumer may see a part of them.
target: kafka:4.4.0
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}
  - {name: invoices, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}
properties: {transaction.abort.timed.out.transaction.cleanup.interval.ms: 1000}
workload: {name: txn, producers: 1, in-flight: 2, consumers: 1, transactors: 2, sends: 3, rate: 100}
unchecked-settings: [rate] # with in-flight, only an upper limit
min-acknowledged: 50
time-limit: 15s
faults:
  - id: refused
    when: {acked: 100}
    error: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, code: INVALID_TXN_STATE, count: 3}
expect: valid
