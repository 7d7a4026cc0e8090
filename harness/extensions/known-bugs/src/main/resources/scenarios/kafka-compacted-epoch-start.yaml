name: kafka-compacted-epoch-start
about: >
  A replica that catches up from a compacted log records too high a start offset for a leader epoch. When it leads,
  it lets a former leader keep records that were never committed.
target: kafka:4.4.0
properties: {log.cleaner.backoff.ms: 200, replica.lag.time.max.ms: 2000, replica.fetch.wait.max.ms: 200}
topics:
  - name: orders
    partitions: 1
    replication-factor: 3
    replicas: [[1, 2, 3]]
    config: {min.insync.replicas: 1, cleanup.policy: compact}
# Without retries, only broker 1 ever has its last records.
workload: {name: log, producers: 4, in-flight: 4, consumers: 1, rate: 40, record-keys: 20, producer: {enable.idempotence: false, retries: 0}}
time-limit: 24s
faults:
  - {id: unreplicated, when: {acked: 80}, cut: {from: [2, 3], to: 1}, for: 3s}
  - {id: first-stays-away, when: {injected: unreplicated}, hold: {from: 1, to: 2, api: Fetch, message: request, count: all}, for: 12s}
  - {id: third-lags, when: {injected: unreplicated}, hold: {from: 3, to: 2, api: Fetch, message: request, count: all}, for: 6s}
  # The cleaning ends before broker 1 returns, so that it does not remove the evidence.
  - {id: cleaner, when: {injected: unreplicated}, clean: {topic: orders, segment: 300ms}, for: 5s}
  - {id: second-leads, when: {injected: unreplicated, delay: 400ms}, elect: {partition: orders-0, leader: 2}}
  - {id: third-leads, after: {fault: third-lags, delay: 3s}, elect: {partition: orders-0, leader: 3}}
  - {id: first-leads, when: {injected: third-leads, delay: 4s}, elect: {partition: orders-0, leader: 1}}
seed: 1
reproduces:
  ticket: kafka-compacted-epoch-start
  releases: [4.4.0]
  anomalies: [inconsistent-offsets]
  step: holds two values
