name: defect-kafka-9807
about: >
  Half of all transactions are aborted, and their EndTxn requests are delayed. A broker that lets read_committed
  consumers read beyond the last stable offset (KAFKA-9807) exposes records of open transactions that are later aborted.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}
  - {name: invoices, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 2, consumers: 2, transactors: 2, sends: 3, abort-percent: 50, rate: 200}
min-acknowledged: 50
time-limit: 11s
faults:
  - {id: ends-late, when: {acked: 100}, delay: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, message: request, count: all, latency: 200ms}}
expect: valid
