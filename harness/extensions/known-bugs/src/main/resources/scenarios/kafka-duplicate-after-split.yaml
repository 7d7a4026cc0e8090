name: kafka-duplicate-after-split
about: >
  A batch is written, but its response is lost. Meanwhile max.message.bytes is lowered, so the retry is rejected. The
  producer splits the batch, raises its epoch, and writes the records again.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, config: {min.insync.replicas: 2, max.message.bytes: 5000}}]
workload:
  name: log
  producers: 1
  consumers: 1
  rate: 60
  record-size: 2000
  producer: {linger.ms: 20, request.timeout.ms: 1000, delivery.timeout.ms: 20000}
after-last-heal: 2s
min-acknowledged: 20
faults:
  - {id: responses-lost, at: 2s, blackhole: {links: client, direction: response}, for: 1500ms}
  - {id: smaller-limit, at: 2500ms, config: {topic: orders, set: {max.message.bytes: 2500}}, for: 1900ms}
seed: 1
reproduces:
  ticket: kafka-duplicate-after-split
  releases: [4.4.0]
  anomalies: [duplicate]
  step: is at two offsets
