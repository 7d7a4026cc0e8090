name: kafka-9199
about: >
  After an election a producer can have more batches in flight than the five that a broker remembers. Five go to the old
  leader and five to the new one; all are appended, and the responses are lost. The retry of the first is now out of
  order, so the producer bumps its epoch and sends all of them again: they are written twice despite idempotence.
target: kafka:4.4.0
brokers: 2
topics: [{name: orders, partitions: 1, replication-factor: 2, replicas: [[1, 2]]}]
workload:
  name: log
  producers: 1
  in-flight: 200
  consumers: 1
  rate: 20
  # The producer must learn of the election before its requests time out, even on a slow machine.
  producer: {request.timeout.ms: 6000, delivery.timeout.ms: 60000}
time-limit: 14s
min-acknowledged: 20
faults:
  # Not at a full second, when the producer requests metadata: that response must not be lost.
  - {id: responses-lost, when: {acked: 30}, drop: {from: client, to: [1, 2], api: Produce, message: response, count: all}, for: 5s}
  - {id: elected, when: {witnessed: responses-lost, delay: 1s}, elect: {partition: orders-0, leader: 2}, for: 1s}
seed: 1
reproduces:
  ticket: KAFKA-9199
  releases: [4.4.0]
  unaffected: target-broker
  anomalies: [duplicate]
  step: is at two offsets
  error: 'broker=2\] Error processing append.*\n.*Out of order sequence number'
