name: kafka-19446
about: >
  KAFKA-19446: a delayed WriteTxnMarkers request ends the producer's next transaction (transaction version 2). The
  coordinator times out after 1 s and resends the marker. The producer starts its next transaction, and then the first
  request arrives. Affects 4.0 and 4.1; KIP-1228 fixed it in 4.2.
target: kafka:4.1.1
brokers: 2
topics:
  - {name: orders, partitions: 1, replication-factor: 1, replicas: [[1]], config: {min.insync.replicas: 1}}
  - {name: invoices, partitions: 2, replication-factor: 1, replicas: [[1], [2]], config: {min.insync.replicas: 1}}
properties: {request.timeout.ms: 1000}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, end-offset-readers: 0, transactors: 4, sends: 4, abort-percent: 50, rate: 40}
time-limit: 20s
faults:
  # Keeps the transactions open most of the time.
  - {id: slow-ends, when: {acked: 30}, delay: {links: client, api: EndTxn, message: request, count: all, latency: 900ms}, for: 14s}
  - id: late-markers
    when: {acked: 30}
    delay: {links: fetch, api: WriteTxnMarkers, message: request, count: all, percent: 40, latency: 1700ms}
    for: 14s
seed: 3
reproduces:
  ticket: KAFKA-19446
  releases: [4.1.1]
  unaffected: kafka:4.4.0
  anomalies: [G1a, torn-txn]
  step: although its transaction aborted
