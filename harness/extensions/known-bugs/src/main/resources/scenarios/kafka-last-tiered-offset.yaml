name: kafka-last-tiered-offset
about: >
  A new replica of a tiered partition never joins the ISR if follower.fetch.last.tiered.offset.enable is set and the
  metadata version is below 4.2-IV1 (here 4.1-IV1). It asks for the earliest pending upload offset in a version of
  ListOffsets that does not have it.
target: kafka:4.4.0
features: {metadata.version: 27}
properties: {remote.log.storage.system.enable: true, follower.fetch.last.tiered.offset.enable: true}
topics:
  - name: orders
    partitions: 1
    replicas: [[1, 2, 3]]
    config: {min.insync.replicas: 2, remote.storage.enable: true, segment.ms: 1000, local.retention.ms: 500}
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 12s
faults:
  # The first segments are now only in the remote tier.
  - {id: disk-replaced, at: 6s, wipe: 3, restart-after: 3s}
seed: 1
reproduces:
  ticket: kafka-last-tiered-offset
  releases: [4.4.0]
  anomalies: [no-progress]
  step: neither advanced nor joined the ISR
  error: UnsupportedVersionException
