name: log-dir-outage
about: >
  A log directory stays failed while a topic is deleted and created again. The broker must put the new replicas into its
  other directory, and serve them without a restart (see KAFKA-16157).
properties:
  log.dirs: disk-a,disk-b
  replica.high.watermark.checkpoint.interval.ms: 200
topics: [{name: orders, partitions: 6, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, rate: 30}
time-limit: 1m
after-last-heal: 1s
min-acknowledged: 30
faults:
  - {id: disk, when: {acked: 30}, fail-log-dir: leader(orders-0), for: 2s, until: recovered}
  - {when: {injected: disk, delay: 1s}, recreate-topic: orders, for: 500ms}
expect: valid
