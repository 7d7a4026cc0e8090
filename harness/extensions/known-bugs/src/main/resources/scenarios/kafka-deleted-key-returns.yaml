name: kafka-deleted-key-returns
about: >
  Deleted keys come back. Broker 2 fetches nothing for longer than delete.retention.ms, while keys that it has are deleted.
  The leader's cleaner removes their values, and then the tombstones. Broker 2 catches up without the tombstones, keeps the
  values, and is elected.
target: kafka:4.4.0
brokers: 2
topics:
  - name: orders
    partitions: 1
    replication-factor: 2
    replicas: [[1, 2]]
    config: {min.insync.replicas: 1, cleanup.policy: compact, delete.retention.ms: 200}
properties: {log.cleaner.backoff.ms: 200}
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20, record-keys: 150, tombstone-percent: 30}
time-limit: 17s
faults:
  - {id: cleaner, when: {acked: 100}, clean: {topic: orders, segment: 500ms}, for: 7s}
  - {id: away, when: {acked: 100}, cut: 2-to-1, for: 7s}
  - {id: back, after: {fault: away, delay: 2s}, elect: {partition: orders-0, leader: 2}}
seed: 1
reproduces:
  ticket: kafka-deleted-key-returns
  releases: [4.4.0]
  anomalies: [vanished-read, replica-divergence]
  step: lacks the tombstone .*, but still has the older value
