name: planted-mixed-acks
about: >
  The background of a hunt (many partitions, shuffled leaders, slow fetches) with producers that use acks=all and
  acks=1. On top of it, a broker is paused, one loses power, one is killed, and the ISRs fall below their minimum.
target: target-broker
require: contract
topics: [{name: orders, partitions: 24, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 2000}
workload:
  name: log
  producers: 4
  producer-acks: [all, 1]
  in-flight: 100
  consumers: 2
  end-offset-readers: 5
  rate: 240
  record-size: 16
  producer: {linger.ms: 50, request.timeout.ms: 1000, delivery.timeout.ms: 2000, retry.backoff.max.ms: 100, metadata.recovery.strategy: none}
  consumer: {retry.backoff.max.ms: 100, metadata.recovery.strategy: none}
time-limit: 45s
faults:
  - {id: slow, when: {acked: 20}, delay: {links: fetch, api: Fetch, message: response, count: all, percent: 15, latency: 400ms, jitter: 400ms}, for: 38s, optional: true}
  - {id: shuffled, when: {acked: 20}, shuffle-leaders: {topic: orders, every: 400ms}, for: 38s, optional: true}
  # While the consumers lag and the readers take turns, an end offset is often the only evidence of a commit.
  - {id: consumers-lag, at: 14s, delay: {links: client, api: Fetch, message: response, count: all, latency: 1500ms}, for: 16s, optional: true}
  - {id: readers-drift, at: 2s, delay: {links: client, api: ListOffsets, message: response, count: all, percent: 30, latency: 200ms, jitter: 200ms}, for: 38s, optional: true}
  - {id: paused, at: 6s, pause: 1, for: 3s, optional: true}
  - {id: power-lost, at: 12s, lose-unflushed: 2, restart-after: 1s, optional: true}
  - {id: killed, at: 23s, kill: 3, restart-after: 1s, optional: true}
  - {id: below-minimum, at: 31s, cut: {links: fetch}, for: 6s, optional: true}
