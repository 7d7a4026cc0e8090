name: kafka-9199
about: >
  After an election a producer can have more batches in flight than the five that a broker remembers. Five go to the old
  leader and five to the new one; all are appended, and the responses are lost. The retry of the first is out of order now,
  so the producer bumps its epoch and sends all of them again: they are written twice, in spite of idempotence.
target: kafka:4.4.0
brokers: 2
topics: [{name: orders, partitions: 1, replication-factor: 2, replicas: [[1, 2]]}]
workload:
  name: log
  producers: 1
  in-flight: 200
  consumers: 1
  rate: 20
  # It must hear of the election before it gives up waiting, on a slow machine too.
  producer: {request.timeout.ms: 6000, delivery.timeout.ms: 60000}
time-limit: 14s
min-acknowledged: 20
faults:
  - {id: unanswered, when: {acked: 20}, drop: {from: client, to: [1, 2], api: Produce, message: response, count: all}, for: 5s}
  - {id: elected, when: {witnessed: unanswered, delay: 1s}, elect: {partition: orders-0, leader: 2}, for: 1s}
expect: valid
