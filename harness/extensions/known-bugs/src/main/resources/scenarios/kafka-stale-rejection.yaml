name: kafka-stale-rejection
about: >
  A producer has five batches in flight to three successive leaders. Broker 3 appends the first two, and its responses are
  lost. Broker 2 rejects the fifth, because the third and fourth are delayed. That response arrives after broker 1 has
  acknowledged them, so the producer assumes a gap and bumps its epoch. The first two are written twice despite idempotence.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, replicas: [[3, 1, 2]]}]
workload:
  name: log
  producers: 1
  # A broker remembers five batches, so this is not KAFKA-9199.
  in-flight: 5
  consumers: 1
  rate: 20
  # Each leader gets at most two batches of one record. The held requests must not time out.
  producer: {batch.size: 1, max.in.flight.requests.per.connection: 2, request.timeout.ms: 20000, delivery.timeout.ms: 30000}
time-limit: 14s
min-acknowledged: 20
faults:
  - {id: responses-lost, when: {acked: 30}, drop: {from: client, to: 3, api: Produce, message: response}, for: 9s}
  - {id: requests-held, when: {injected: responses-lost}, hold: {from: client, to: 1, api: Produce, message: request}, for: 7s}
  - {id: rejection-held, when: {injected: responses-lost}, hold: {from: client, to: 2, api: Produce, message: response}, for: 8s}
  - {id: first-leads, when: {injected: responses-lost, delay: 1s}, elect: {partition: orders-0, leader: 1}, for: 1s}
  - {id: second-leads, when: {injected: responses-lost, delay: 3s}, elect: {partition: orders-0, leader: 2}, for: 1s}
  - {id: first-leads-again, when: {injected: responses-lost, delay: 5s}, elect: {partition: orders-0, leader: 1}, for: 1s}
seed: 1
reproduces:
  ticket: kafka-stale-rejection
  releases: [4.4.0]
  anomalies: [duplicate]
  step: is at two offsets
  # The rejected batch is ahead of the log. In KAFKA-9199 and KAFKA-15591, it is behind.
  error: 'Out of order sequence number.* 34 \(incoming seq. number\), 31 '
