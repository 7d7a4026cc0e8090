name: kafka-16583
about: >
  KAFKA-16583: with a metadata version before 3.7-IV2, a reassignment gives the added replica a log directory, which
  that version cannot store. A controller that replays this change exits at every start. Affects 3.7.0; fixed in 3.7.1.
target: kafka:3.7.0
features: {metadata.version: 14}
topics: [{name: orders, replication-factor: 2, replicas: [[1, 2]], config: {min.insync.replicas: 1}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 1m
after-last-heal: 2s
recovery-limit: 30s
min-acknowledged: 20
faults:
  - {id: moved, when: {acked: 30}, reassign: {partition: orders-0, to: [1, 3]}, for: 500ms}
  - {id: restarted, after: moved, stop: controller, restart-after: 500ms}
seed: 1
reproduces:
  ticket: KAFKA-16583
  releases: [3.7.0]
  unaffected: kafka:3.7.1
  anomalies: [node-exit]
  step: controller-101 exited .*UnwritableMetadataException.* the directory assignment state
