name: kafka-12207
about: >
  A broker that restarts remembers only the last batch of each producer, though five may be in flight. Several batches
  are appended, their responses are lost, and the broker restarts. The retry of the first is now out of order, so the
  producer bumps its epoch and sends all of them again: they are written twice despite idempotence.
target: kafka:4.4.0
brokers: 1
topics: [{name: orders, partitions: 1, replication-factor: 1}]
workload:
  name: log
  producers: 1
  in-flight: 100
  consumers: 1
  rate: 20
  # The batches must outlast the restart, even on a slow machine.
  producer: {request.timeout.ms: 10000, delivery.timeout.ms: 60000}
time-limit: 12s
min-acknowledged: 20
faults:
  - {id: responses-lost, when: {acked: 20}, drop: {from: client, to: 1, api: Produce, message: response, count: all}, for: 3s}
  - {id: restart, when: {witnessed: responses-lost, delay: 1s}, stop: 1, restart-after: 1s}
seed: 1
reproduces:
  ticket: KAFKA-12207
  releases: [4.4.0]
  unaffected: target-broker
  anomalies: [duplicate]
  step: is at two offsets
  error: 'Loading producer state from snapshot(?s).*Out of order sequence number'
