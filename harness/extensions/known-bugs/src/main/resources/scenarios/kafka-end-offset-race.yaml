name: kafka-end-offset-race
about: >
  A new leader returns an end offset below an earlier one, which KIP-207 forbids. It reads its high watermark for the
  response, and again for the check, and a follower's fetch raises it in between. The faults name no class or method, so
  only some seeds preempt a thread there.
target: kafka:4.4.0
topics: [{name: orders, partitions: 6, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload:
  name: log
  in-flight: 4
  producers: 2
  consumers: 1
  end-offset-readers: 3
  rate: 300
  consumer: {retry.backoff.ms: 5, retry.backoff.max.ms: 5}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 30s
faults:
  - {id: elections, when: {acked: 100}, shuffle-leaders: {topic: orders, every: 500ms}, for: 22s}
  - {id: slow-fetches, when: {acked: 100}, delay: {links: nodes, message: response, api: Fetch, count: all, latency: 60ms, jitter: 40ms}, for: 22s}
  - {id: preemption, when: {acked: 100}, preempt: {nodes: [1, 2, 3], percent: 10, max-hold: 50ms}, for: 22s}
seed: 1
reproduces:
  ticket: kafka-end-offset-race
  releases: [4.4.0]
  anomalies: [premature-end-offset, stale-end-offset, end-offset-regression]
  step: returned the end offset .* before its high watermark had reached
