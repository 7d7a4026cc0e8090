name: defect-kafka-17754
about: >
  EndTxn requests are held on their way to the coordinator. The producers time out, retry and start new transactions;
  then the old requests arrive. If a producer's epoch is unchanged (KAFKA-17754), an old request ends the current
  transaction: aborted records are committed, or committed records are lost.
target: target-broker
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}
  - {name: invoices, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 2, consumers: 2, transactors: 6, sends: 6, abort-percent: 50, rate: 2000,
           producer: {request.timeout.ms: 700, linger.ms: 0}}
time-limit: 22s
faults:
  # Keeps a transaction with records open most of the time.
  - {id: slow-writes, at: 2s, delay: {links: client, api: Produce, message: response, count: all, latency: 100ms}}
  - {id: late-1, at: 4s, hold: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, message: request, count: 5}, for: 1500ms, optional: true}
  - {id: late-2, at: 6s, hold: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, message: request, count: 5}, for: 1500ms, optional: true}
  - {id: late-3, at: 8s, hold: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, message: request, count: 5}, for: 1500ms, optional: true}
  - {id: late-4, at: 10s, hold: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, message: request, count: 5}, for: 1500ms, optional: true}
  - {id: late-5, at: 12s, hold: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, message: request, count: 5}, for: 1500ms, optional: true}
  - {id: late-6, at: 14s, hold: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, message: request, count: 5}, for: 1500ms, optional: true}
  - {id: late-7, at: 16s, hold: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, message: request, count: 5}, for: 1500ms, optional: true}
  - {id: late-8, at: 18s, hold: {from: client, to: txn-coordinator(sunder-transactor-1), api: EndTxn, message: request, count: 5}, for: 1500ms}
expect: valid
