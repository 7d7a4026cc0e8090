name: kafka-15591
about: >
  A broker accepts any sequence number from an unknown producer. The first batch gets a retriable error; the second is
  appended, and its response is lost. The retry of the first is now out of order, so the producer bumps its epoch and
  sends both again. The second is written twice despite idempotence.
target: kafka:4.4.0
brokers: 1
topics: [{name: orders, partitions: 1, replication-factor: 1}]
workload: {name: log, producers: 1, in-flight: 100, consumers: 1, rate: 20, producer: {batch.size: 200}}
time-limit: 10s
min-acknowledged: 20
faults:
  - {id: slow, at: 0s, delay: {from: client, to: 1, direction: response, latency: 300ms}, for: 9s}
  - {id: first-refused, at: 0s, error: {from: client, to: 1, api: Produce, code: NOT_ENOUGH_REPLICAS}, for: 9s}
  - {id: second-response-lost, at: 0s, close: {from: client, to: 1, api: Produce, message: response, nth: 2}, for: 9s}
seed: 1
reproduces:
  ticket: KAFKA-15591
  releases: [4.4.0]
  unaffected: target-broker
  anomalies: [duplicate]
  step: is at two offsets
  error: 'Out of order sequence number.* 0 \(incoming'
