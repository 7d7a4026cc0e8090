name: kafka-share-stale-epoch
about: >
  A share group stops receiving records. Broker 1 learns of broker 3's election only together with its own re-election,
  so it keeps the group's state of its old leader epoch. Later, the records at the group's position are deleted. Broker 1
  looks up the log start offset with the old epoch, is fenced, and never discards that state.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 60000}
# The member must keep its share session, so its delayed fetch must not time out.
workload: {name: share, producers: 1, in-flight: 4, consumers: 1, stay: 0s, rate: 20, consumer: {request.timeout.ms: 8000}}
time-limit: 28s
min-acknowledged: 20
faults:
  - {id: first-misses-metadata, when: {acked: 200}, drop: {from: 1, to: controller, api: Fetch, message: request, count: all}, for: 6s}
  - {id: third-leads, when: {injected: first-misses-metadata, delay: 1s}, elect: {partition: orders-0, leader: 3}}
  - {id: first-leads-again, when: {injected: first-misses-metadata, delay: 3s}, elect: {partition: orders-0, leader: 1}}
  - id: group-lags
    when: {injected: first-misses-metadata, delay: 10s}
    delay: {links: client, api: ShareFetch, message: request, latency: 4s}
    for: 5s
  - {id: deletion, when: {injected: group-lags, delay: 2s}, delete-records: {partition: orders-0, keep: 0}}
seed: 1
reproduces:
  ticket: kafka-share-stale-epoch
  releases: [4.4.0]
  anomalies: [no-progress]
  step: received none of the records of orders-0
