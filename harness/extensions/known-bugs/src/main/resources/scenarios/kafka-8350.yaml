name: kafka-8350
about: >
  KAFKA-8350: batch.size is far above the topic's max.message.bytes. The producer splits a rejected batch into one that
  is just as large, and sends that again until it expires. No record is ever accepted, although each one would fit.
target: kafka:4.1.1
topics: [{name: orders, config: {min.insync.replicas: 2, max.message.bytes: 2000}}]
workload:
  name: log
  client: java:target
  producers: 1
  consumers: 1
  rate: 100
  record-size: 500
  producer: {batch.size: 1000000, linger.ms: 200}
time-limit: 3s
reproduces:
  ticket: KAFKA-8350
  releases: [4.1.1]
  unaffected: kafka:4.2.1
  anomalies: [no-progress]
  step: acknowledged no send
