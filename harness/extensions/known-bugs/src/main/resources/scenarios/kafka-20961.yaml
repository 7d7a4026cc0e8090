name: kafka-20961
about: >
  A leader moves its replica to another log directory before it has appended a record in its epoch. The new log lacks
  that epoch, so the leader cannot report to its predecessor where their logs diverge.
target: kafka:4.4.0
brokers: 2
# Both replicas stay in the ISR, and the held fetches do not time out.
properties: {log.dirs: 'disk-a,disk-b', replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
topics: [{name: orders, partitions: 1, replication-factor: 2, replicas: [[1, 2]]}]
workload: {name: log, producers: 1, in-flight: 100, consumers: 1, rate: 20}
time-limit: 10s
min-acknowledged: 10
faults:
  # Only broker 2 has records of leader epoch 1.
  - {id: unreplicated, when: {acked: 10}, hold: {from: 1, to: 2, api: Fetch, message: request, count: all}, for: 3s}
  - {id: second-leads, when: {injected: unreplicated}, elect: {partition: orders-0, leader: 2}}
  - {id: idle, when: {injected: unreplicated, delay: 1s}, hold: {from: client, to: 1, api: Produce, message: request, count: all}, for: 4s}
  - {id: late, when: {injected: idle}, hold: {from: 2, to: 1, api: Fetch, message: request, count: all}, for: 3s}
  - {id: first-leads, when: {injected: idle, delay: 200ms}, elect: {partition: orders-0, leader: 1}}
  - {id: move, when: {injected: first-leads, delay: 1s}, move-replicas: {nodes: 1, partition: orders-0, every: 1m}, for: 1s}
seed: 1
reproduces:
  ticket: KAFKA-20961
  releases: [4.4.0]
  anomalies: [wrong-epoch-end]
  step: does not know where leader epoch .* ends
