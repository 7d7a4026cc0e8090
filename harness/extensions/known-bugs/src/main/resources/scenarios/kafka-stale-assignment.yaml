name: kafka-stale-assignment
about: >
  Two members of a consumer group (KIP-848) own one partition, and both commit transactions for its records. A member
  that is busy between two polls is assigned a partition, and is then asked to revoke it. After a failed heartbeat, it
  reports only its old partitions, so the coordinator gives the new one to another member. Its next poll still adds it.
  Only some seeds have these steps in this order.
target: kafka:4.4.0
brokers: 1
topics:
  - {name: orders, partitions: 6, replication-factor: 1, config: {min.insync.replicas: 1}}
  - {name: invoices, partitions: 1, replication-factor: 1, config: {min.insync.replicas: 1}}
properties: {group.consumer.min.heartbeat.interval.ms: 100, group.consumer.heartbeat.interval.ms: 100, group.consumer.assignment.interval.ms: 100}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 0, end-offset-readers: 0, rate: 40, transactors: 4, sends: 1, abort-percent: 0, commits-per-id: 10,
           group-protocols: [consumer], consumer: {group.remote.assignor: uniform}, producer: {request.timeout.ms: 10000, delivery.timeout.ms: 20000}}
time-limit: 20s
faults:
  - {id: slow-transactions, at: 1s, delay: {links: client, api: EndTxn, message: response, count: all, percent: 25, latency: 3s}}
  - {id: slow-restarts, at: 1s, delay: {links: client, api: InitProducerId, message: response, count: all, latency: 600ms}}
  - {id: slow-heartbeats, at: 1s, delay: {links: client, api: ConsumerGroupHeartbeat, message: response, count: all, percent: 50, latency: 150ms}}
  - {id: heartbeats-fail, at: 1s, error: {links: client, api: ConsumerGroupHeartbeat, code: NOT_COORDINATOR, count: all, percent: 20}}
seed: 5
reproduces:
  ticket: kafka-stale-assignment
  releases: [4.4.0]
  anomalies: [twice-processed]
  step: was consumed by two committed transactions
