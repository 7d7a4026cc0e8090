name: kafka-19012
about: >
  KAFKA-19012: the Java producer writes records to the wrong topic. A batch that expires while its request waits for the
  socket releases its buffer. The buffer is reused for another partition's batch, whose bytes are then sent in the old
  request. The link to broker 1 is throttled so that a request takes seconds and its batches nearly expire; traffic to
  broker 2 keeps reusing the buffers. Affects kafka-clients 2.8 to 4.1.1; the brokers are not at fault.
target: kafka:4.4.0
topics:
  - {name: orders, partitions: 16, replication-factor: 1, replicas: [[1], [1], [1], [1], [1], [1], [1], [1], [1], [1], [1], [1], [1], [1], [1], [1]]}
  - {name: invoices, partitions: 32, replication-factor: 1,
     replicas: [[2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2], [2]]}
workload: {name: log, client: "java:4.1.1", producers: 1, in-flight: 480, consumers: 0, end-offset-readers: 0, rate: 24, record-size: 60000,
           producer: {enable.idempotence: false, linger.ms: 0, batch.size: 61000, delivery.timeout.ms: 12000, request.timeout.ms: 12000,
                      max.in.flight.requests.per.connection: 1, send.buffer.bytes: 65536, metadata.max.age.ms: 300000}}
time-limit: 70s
min-acknowledged: 50
faults:
  - {id: slow, at: 0s, throttle: {from: client, to: 1, direction: request, kilobytes-per-second: 130, per: connection}}
seed: 1
reproduces:
  ticket: KAFKA-19012
  releases: [4.1.1]
  anomalies: [phantom]
  step: so it is in the wrong partition
