name: kafka-marker-cleaned
about: >
  Consumers with read_committed receive aborted records. Broker 2 fetches nothing for longer than delete.retention.ms,
  while transactions are open in its log. The leader's cleaner removes the aborted ones, and then their markers. Broker 2
  catches up without these markers, so the producers' next commits cover the aborted records. Then it is elected.
target: kafka:4.4.0
brokers: 2
topics:
  - {name: orders, partitions: 1, replication-factor: 2, replicas: [[1, 2]], config: {min.insync.replicas: 1}}
  - name: ledger
    partitions: 1
    replication-factor: 2
    replicas: [[1, 2]]
    config: {min.insync.replicas: 1, cleanup.policy: compact, delete.retention.ms: 200}
properties: {log.cleaner.backoff.ms: 200, transaction.state.log.min.isr: 1, min.insync.replicas: 1}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, end-offset-readers: 0, transactors: 6, abort-percent: 50, rate: 30, record-keys: 100000}
time-limit: 22s
faults:
  - {id: cleaner, when: {acked: 30}, clean: {topic: ledger, segment: 500ms}, for: 10s}
  # Keeps the transactions open most of the time.
  - {id: slow-ends, when: {acked: 30}, delay: {links: client, api: EndTxn, message: request, count: all, latency: 700ms}, for: 4s}
  - {id: away, when: {acked: 30, delay: 2s}, close: {link: 2-to-1, api: Fetch, message: request, count: all}, for: 8s}
  - {id: back, after: {fault: away, delay: 3s}, elect: {partition: ledger-0, leader: 2}}
seed: 1
reproduces:
  ticket: kafka-marker-cleaned
  releases: [4.4.0]
  anomalies: [G1a, replica-divergence]
  step: the transaction aborted, but the former commits it
