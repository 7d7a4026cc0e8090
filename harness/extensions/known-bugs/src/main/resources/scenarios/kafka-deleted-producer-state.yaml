name: kafka-deleted-producer-state
about: >
  A batch is appended and read, but its response is lost. All records are deleted, and the broker restarts cleanly. It
  has then forgotten the producer, and appends the retry: the batch is written twice despite idempotence.
target: kafka:4.4.0
brokers: 1
topics: [{name: orders, partitions: 1, replication-factor: 1}]
workload:
  name: log
  in-flight: 4
  producers: 1
  consumers: 1
  rate: 20
  # With several batches in flight, the restart alone would cause duplicates (KAFKA-12207).
  producer: {max.in.flight.requests.per.connection: 1, request.timeout.ms: 10000, delivery.timeout.ms: 60000}
time-limit: 10s
min-acknowledged: 20
faults:
  - {id: response-lost, when: {acked: 20}, drop: {from: client, to: 1, api: Produce, message: response}, for: 4s}
  - {id: deleted, when: {witnessed: response-lost, delay: 500ms}, delete-records: {partition: orders-0}}
  - {id: restart, when: {witnessed: deleted, delay: 500ms}, stop: 1, restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-deleted-producer-state
  releases: [4.4.0]
  anomalies: [duplicate]
  step: is at two offsets
  error: 'due to client delete records request(?s).*Loading producer state(?!.*Out of order sequence number)'
