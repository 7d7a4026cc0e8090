name: kafka-remote-read-aborted
about: >
  A follower serves aborted records to a read_committed consumer from the remote tier. It reads a remote segment to its
  end, beyond its own last stable offset, but looks for the abort markers in its own log, which does not have them yet.
  Here the follower stops replicating, and the consumer in its rack falls behind at the same time.
target: kafka:4.4.0
racks: [a, b, c]
# The leader keeps its local segments longer. If the follower had to catch up from the remote tier, kafka-tiered-producer-state
# would show too.
properties: {remote.log.storage.system.enable: true, log.local.retention.ms: 6000, log.local.retention.ms@3: 2000}
topics:
  # The transactors read this topic. It has no replica on broker 3, so the faults do not stop them.
  - {name: orders, partitions: 2, replication-factor: 2, replicas: [[1, 2], [2, 1]]}
  - name: invoices
    partitions: 3
    replication-factor: 3
    replicas: [[1, 2, 3], [1, 2, 3], [1, 2, 3]]
    config: {min.insync.replicas: 2, remote.storage.enable: true, segment.ms: 5000}
workload:
  name: txn
  in-flight: 4
  producers: 1
  consumers: 1
  rate: 30
  transactors: 2
  sends: 6
  abort-percent: 70
  processing-time: 300ms
  consumer: {client.rack: c, request.timeout.ms: 20000, metadata.max.age.ms: 300000}
time-limit: 11s
min-acknowledged: 20
faults:
  - {id: slow-consumer, at: 3s, hold: {from: client, to: 3, api: Fetch, message: request, count: all}, for: 6s}
  - {id: lagging-follower, at: 3500ms, hold: {from: 3, to: 1, api: Fetch, client-id: broker-3-fetcher-0, message: request, count: all}, for: 6500ms}
seed: 1
reproduces:
  ticket: kafka-remote-read-aborted
  releases: [4.4.0]
  anomalies: [G1a]
  step: although its transaction aborted
  error: '(?s)\A(?!.*epoch cache from remote tier).*partition=invoices-0, dir=[^]]*broker-3[^\n]*due to local log retention'
