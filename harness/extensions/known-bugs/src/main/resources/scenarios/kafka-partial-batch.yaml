name: kafka-partial-batch
about: >
  The high watermark stays at the end of a segment that has been rolled, because a follower is slow. The cleaner
  rewrites that segment, and a batch with a tombstone grows. The leader still reads only up to the old position of the
  high watermark, so a consumer gets a part of the batch, and its poll fails.
target: kafka:4.4.0
properties: {log.cleaner.backoff.ms: 100, replica.lag.time.max.ms: 30000}
topics:
  - name: orders
    replicas: [[1, 2, 3]]
    config: {cleanup.policy: compact, segment.ms: 1500, min.cleanable.dirty.ratio: 0.01, min.insync.replicas: 2}
workload:
  name: log
  producers: 1
  consumers: 1
  rate: 1
  record-keys: 100
  tombstone-percent: 100
  consumer-start: 5s
  producer: {acks: 1} # so that the next record can roll the segment while the followers are behind
unchecked-settings: [cleanup.policy] # the cleaner only rewrites a batch, and need not remove a record
after-last-heal: 5s
min-acknowledged: 5
faults:
  # Broker 2 fetches the end of the first segment before the roll, and broker 3 only after it.
  - {id: late, when: {acked: 1, delay: 400ms}, stall: {from: 3, to: 1}, for: 2s}
  - {id: slow, when: {acked: 2, delay: 400ms}, stall: {from: 2, to: 1}, for: 7s}
seed: 1
reproduces:
  ticket: kafka-partial-batch
  releases: [4.4.0]
  anomalies: [fatal-error]
  step: no complete records were found
