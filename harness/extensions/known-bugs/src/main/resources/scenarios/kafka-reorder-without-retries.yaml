name: kafka-reorder-without-retries
about: >
  A producer without retries has its records reordered, although Kafka's documentation rules that out. Its requests to
  broker 1 are held. Broker 2 is elected and appends later records. Then broker 1 is elected again, and the old requests
  arrive.
target: kafka:4.4.0
brokers: 2
topics: [{name: orders, partitions: 1, replication-factor: 2, replicas: [[1, 2]]}]
workload:
  name: log
  producers: 1
  in-flight: 200
  consumers: 1
  rate: 20
  # The held requests must not time out.
  producer: {enable.idempotence: false, retries: 0, request.timeout.ms: 20000, delivery.timeout.ms: 30000}
time-limit: 16s
min-acknowledged: 20
faults:
  # Not at a full second, when the producer requests metadata: that request must not be held.
  - {id: held, when: {acked: 30}, hold: {from: client, to: 1, api: Produce, message: request}, for: 9s}
  - {id: second-leads, when: {witnessed: held}, elect: {partition: orders-0, leader: 2}, for: 1s}
  - {id: first-leads, when: {acked: 60}, elect: {partition: orders-0, leader: 1}, for: 1s}
seed: 1
reproduces:
  ticket: kafka-reorder-without-retries
  releases: [4.4.0]
  anomalies: [nonmonotonic-send]
  step: they received the decreasing offsets
