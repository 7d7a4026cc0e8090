name: kafka-17754
about: >
  KAFKA-17754: a delayed EndTxn ends the same producer's next transaction (transaction version 1). EndTxn requests are
  held on their way to the coordinator for up to 2.5 s. The producer times out after 1 s, retries and starts its next
  transaction; then the delayed request arrives. Affects all of 3.9, and 4.x with transaction.version 1, but not 2.
target: kafka:3.9.1
topics:
  - {name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}
  - {name: invoices, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 2, consumers: 2, transactors: 8, sends: 6, abort-percent: 50, rate: 400,
           producer: {request.timeout.ms: 1000, delivery.timeout.ms: 20000}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 22s
faults:
  # Keeps a transaction with records open most of the time.
  - {id: slow-writes, at: 2s, delay: {links: client, api: Produce, message: response, count: all, latency: 150ms}}
  - {id: late-1, at: 6s, hold: {links: client, api: EndTxn, message: request, count: 5}, for: 2500ms, optional: true}
  - {id: late-2, at: 9s, hold: {links: client, api: EndTxn, message: request, count: 5}, for: 2500ms, optional: true}
  - {id: late-3, at: 12s, hold: {links: client, api: EndTxn, message: request, count: 5}, for: 2500ms, optional: true}
  - {id: late-4, at: 15s, hold: {links: client, api: EndTxn, message: request, count: 5}, for: 2500ms, optional: true}
  - {id: late-5, at: 18s, hold: {links: client, api: EndTxn, message: request, count: 5}, for: 2500ms, optional: true}
seed: 2
reproduces:
  ticket: KAFKA-17754
  releases: [3.9.1]
  unaffected: kafka:4.4.0
  anomalies: [G1a, precommitted-read, lost-processing]
  step: before event .*, when the commit of its transaction was requested
