name: kafka-18991
about: >
  KAFKA-18991: a follower applies a stale truncation response in a later leader epoch, and discards committed records.
  Broker 1 leads, 2 lags, and 3 is caught up. Broker 1 is killed, 2 is elected, and its first response to 3, with the
  diverging epoch, is held. Broker 3 is elected, which commits its records, and 2 is elected again. Then the held
  response reaches 3, which cannot fetch again, and 2 is killed. Affects 3.9.0 and 4.0.0; fixed in 3.9.1 and 4.0.1.
target: kafka:3.9.0
topics:
  # The second partition keeps broker 3's fetcher for broker 2 running.
  - {name: orders, replication-factor: 3, config: {min.insync.replicas: 2}, partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]}
properties: {broker.session.timeout.ms: 5000, replica.lag.time.max.ms: 90000, replica.socket.timeout.ms: 90000}
workload: {name: log, producers: 4, in-flight: 5, consumers: 3, rate: 400,
           producer: {delivery.timeout.ms: 60000, request.timeout.ms: 2000, reconnect.backoff.max.ms: 200, retry.backoff.max.ms: 200, metadata.max.age.ms: 1000},
           consumer: {reconnect.backoff.max.ms: 200, metadata.max.age.ms: 1000}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 64s
recovery-limit: 90s
min-acknowledged: 50
faults:
  - {id: second-lags, when: {acked: 200}, blackhole: {from: 2, to: 1}, for: 4s}
  - {id: third-unseen-by-clients, when: {acked: 200, delay: 1s}, cut: {from: client, to: 3}, for: 33s}
  - {id: truncation-held, when: {acked: 200, delay: 1300ms}, hold: {from: 3, to: 2, api: Fetch, message: response, partition: orders-0}, for: 28s}
  # Ensures that broker 2 is already leader when broker 3 fetches from it.
  - {id: third-learns-later, when: {acked: 200, delay: 1300ms}, delay: {from: 3, to: controller, api: Fetch, message: response, count: all, latency: 500ms}, for: 8s}
  - {id: first-dies, when: {acked: 200, delay: 1800ms}, kill: 1, restart-after: 36s}
  - {id: third-leads, when: {acked: 200, delay: 11s}, elect: {partition: orders-0, leader: 3}}
  # By then broker 2 has replicated these records and the high watermark that commits them.
  - {id: second-leads-again, when: {acked: 200, delay: 18s}, elect: {partition: orders-0, leader: 2}}
  - {id: third-cannot-fetch, when: {acked: 200, delay: 27s}, drop: {from: 3, to: 2, api: Fetch, message: request, count: all}, for: 14s}
  - {id: second-dies, when: {acked: 200, delay: 32s}, kill: 2, restart-after: 10s}
seed: 1
reproduces:
  ticket: KAFKA-18991
  releases: [3.9.0]
  unaffected: kafka:3.9.1
  anomalies: [unsafe-truncation, vanished-read, nonmonotonic-poll, committed-truncation]
  step: it applied a Fetch response of leader epoch \d+ in epoch
