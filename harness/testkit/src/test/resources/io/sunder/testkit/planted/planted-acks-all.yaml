name: planted-acks-all
about: >
  The background of a hunt (many partitions, shuffled leaders, slow fetches) with idempotent producers that use acks=all.
  On top of it, a broker is isolated, one is wiped, one is paused, and the ISRs fall below their minimum.
target: target-broker
require: contract
topics: [{name: orders, partitions: 24, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 2000}
workload:
  name: log
  producers: 2
  in-flight: 200
  consumers: 2
  end-offset-readers: 2
  rate: 240
  record-size: 16
  producer: {linger.ms: 50, request.timeout.ms: 1000, delivery.timeout.ms: 1500, retry.backoff.max.ms: 100, metadata.recovery.strategy: none}
  consumer: {retry.backoff.max.ms: 100, metadata.recovery.strategy: none}
time-limit: 45s
faults:
  - {id: slow, when: {acked: 20}, delay: {links: fetch, api: Fetch, message: response, count: all, percent: 40, latency: 150ms, jitter: 150ms}, for: 38s, optional: true}
  - {id: shuffled, when: {acked: 20}, shuffle-leaders: {topic: orders, every: 200ms}, for: 38s, optional: true}
  - {id: isolated, at: 6s, isolate: {node: 3, effect: stall}, for: 3s, optional: true}
  - {id: wiped, at: 12s, wipe: 1, restart-after: 1s, optional: true}
  - {id: paused, at: 24s, pause: 2, for: 3s, optional: true}
  - {id: below-minimum, at: 31s, cut: {links: fetch}, for: 6s, optional: true}
