name: kafka-leftover-future-log
about: >
  The source disk of a throttled move between log directories is replaced. The broker creates the lost replica in the
  directory that still has its future log, and exits at every later start.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b', replica.high.watermark.checkpoint.interval.ms: 200}
topics: [{name: orders, partitions: 3, replication-factor: 3, replicas: [[2, 1, 3], [2, 1, 3], [2, 1, 3]]}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 30s
after-last-heal: 1s
recovery-limit: 10s
min-acknowledged: 10
faults:
  # Then disk-a has all three replicas. A broker creates a lost replica in the directory with the fewest logs.
  - {id: uneven, when: {acked: 20}, move-replicas: {nodes: 1, partition: orders-1, every: 1m}, for: 1s}
  - {id: throttle, after: uneven, config: {brokers: 1, set: {replica.alter.log.dirs.io.max.bytes.per.second: 1}}, for: 3s}
  - {id: move, when: {injected: throttle, delay: 500ms}, move-replicas: {nodes: 1, partition: orders-2, every: 1m}, for: 500ms}
  - {id: new-disk, after: move, fail-log-dir: {nodes: 1, log-dir: disk-a, replace: true}, for: 1s}
  - {id: restart, after: {fault: new-disk, delay: 4s}, stop: 1, restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-leftover-future-log
  releases: [4.4.0]
  anomalies: [node-exit]
  step: DirectoryNotEmptyException
