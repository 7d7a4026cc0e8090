name: kafka-missed-epoch
about: >
  A leader that misses a leader epoch acknowledges records that a member of its ISR does not have. Broker 2 replicates
  the last records of broker 1, and truncates them when 3 is elected. Broker 1 learns of that election only together
  with its own re-election, and keeps its stale follower state for broker 2. It therefore commits the records as soon as
  3 has them. Then 2 is elected, and they are lost. No node crashes.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
# All three replicas stay in the ISR, and the producers keep waiting for broker 1, even on a slow machine.
properties: {replica.lag.time.max.ms: 60000}
workload:
  name: log
  in-flight: 4
  producers: 3
  consumers: 1
  rate: 20
  producer: {request.timeout.ms: 40000, delivery.timeout.ms: 60000}
time-limit: 32s
min-acknowledged: 20
faults:
  - {id: third-lags, when: {acked: 20}, cut: {from: 3, to: 1}, for: 12s}
  - {id: first-misses-metadata, when: {acked: 20}, drop: {from: 1, to: controller, api: Fetch, message: request, count: all}, for: 12s}
  - {id: second-cannot-fetch, when: {acked: 20, delay: 2s}, cut: {from: 2, to: 1}, for: 20s}
  - {id: third-leads, when: {acked: 20, delay: 2500ms}, elect: {partition: orders-0, leader: 3}}
  - {id: first-leads-again, when: {acked: 20, delay: 8s}, elect: {partition: orders-0, leader: 1}}
  - {id: second-leads, when: {acked: 20, delay: 19s}, elect: {partition: orders-0, leader: 2}}
seed: 1
reproduces:
  ticket: kafka-missed-epoch
  releases: [3.9.1, 4.3.1, 4.4.0]
  unaffected: target-broker
  anomalies: [premature-commit, vanished-read, nonmonotonic-poll, committed-truncation]
  step: the leader had missed epoch \d+ and relied on a fetch
