name: kafka-14884
about: >
  KAFKA-14884: a transactional write is held until its transaction has been aborted. The broker appends it after the
  abort marker, and the producer's next commit makes it visible.
target: kafka:3.5.2
topics:
  - {name: orders, config: {min.insync.replicas: 2}}
  - {name: invoices, config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, consumers: 1, transactors: 1, rate: 10, abort-percent: 0,
           producer: {request.timeout.ms: 1000, delivery.timeout.ms: 1000, linger.ms: 0}}
min-acknowledged: 20
nodes: {output: leader(invoices-0)}
faults:
  - wait: 8s
  - id: late-write
    hold: {from: client, to: output, api: Produce, message: request, transactional-id: sunder-transactor-0, count: all}
  # The producer's new epoch would fence the held write.
  - id: late-bump
    hold: {links: client, api: InitProducerId, message: request, count: all}
  - wait: 3s
  - heal: late-write
  - wait: 1s
  - heal: late-bump
  - wait: 3s
reproduces:
  ticket: KAFKA-14884
  releases: [3.5.2]
  unaffected: kafka:3.6.2
  anomalies: [G1a]
  step: although its transaction aborted
