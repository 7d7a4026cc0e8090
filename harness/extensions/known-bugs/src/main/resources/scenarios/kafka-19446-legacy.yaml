name: kafka-19446-legacy
about: >
  KAFKA-19446 with transaction version 1, which its fix does not cover: a delayed WriteTxnMarkers request ends the
  producer's next transaction. The coordinator times out after 1 s and resends the marker. The producer starts its next
  transaction in the same epoch, and then the first request arrives.
target: kafka:4.4.0
features: {transaction.version: 1}
brokers: 2
topics:
  - {name: orders, partitions: 1, replication-factor: 1, replicas: [[1]], config: {min.insync.replicas: 1}}
  - {name: invoices, partitions: 2, replication-factor: 1, replicas: [[1], [2]], config: {min.insync.replicas: 1}}
properties: {request.timeout.ms: 1000}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, end-offset-readers: 0, transactors: 4, sends: 4, abort-percent: 50,
           processing-time: 900ms, rate: 40}
time-limit: 14s
faults:
  - id: late-markers
    when: {acked: 30}
    delay: {links: fetch, api: WriteTxnMarkers, message: request, count: all, percent: 40, latency: 1700ms}
    for: 10s
seed: 1
reproduces:
  ticket: KAFKA-19446
  releases: [4.4.0]
  anomalies: [precommitted-read, torn-txn]
  step: before event .*, when the commit of its transaction was requested
