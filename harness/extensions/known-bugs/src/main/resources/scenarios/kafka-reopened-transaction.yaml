name: kafka-reopened-transaction
about: >
  Broker 1 truncates its log when all producer ids of the partition have expired. With the bug, it loads a producer state
  snapshot with open transactions, and does not replay their markers. Once it leads again, its last stable offset is
  too low.
target: kafka:4.4.0
brokers: 2
topics:
  # The segment rolls once before the truncation, which writes the snapshot.
  - {name: orders, partitions: 1, replication-factor: 2, replicas: [[1, 2]], config: {min.insync.replicas: 1, segment.ms: 3000}}
properties:
  producer.id.expiration.ms: 500
  producer.id.expiration.check.interval.ms: 200
  transaction.state.log.min.isr: 1
  min.insync.replicas: 1
workload:
  name: txn
  producers: 1
  in-flight: 20
  consumers: 1
  end-offset-readers: 1
  transactors: 6
  abort-percent: 50
  processing-time: 400ms
  rate: 30
  consumer: {heartbeat.interval.ms: 100}
time-limit: 25s
after-last-heal: 2s
min-acknowledged: 10
faults:
  # The open transactions end, and no new ones begin.
  - {id: idle, when: {acked: 1, delay: 3100ms}, hold: {links: client, api: EndTxn, message: response, count: all}, for: 6s}
  - {id: no-restarts, when: {injected: idle}, hold: {links: client, api: InitProducerId, message: request, count: all}, for: 6s, optional: true}
  - {id: tail, when: {injected: idle, delay: 1200ms}, hold: {link: 2-to-1, api: Fetch, message: response, count: all}, for: 800ms}
  # The producer of the unreplicated records expires before broker 1 truncates them.
  - {id: late, when: {injected: tail}, hold: {link: 1-to-2, api: Fetch, message: request, count: all}, for: 2s}
  - {id: away, when: {injected: tail, delay: 400ms}, elect: {partition: orders-0, leader: 2}, for: 2s}
  - {id: back, after: {fault: away, delay: 1s}, elect: {partition: orders-0, leader: 1}}
seed: 4
reproduces:
  ticket: kafka-reopened-transaction
  releases: [4.1.1, 4.4.0]
  anomalies: [end-offset-regression, stale-end-offset]
  step: and later the smaller end offset
