name: kafka-dir-fails-at-startup
about: >
  One of two log directories fails after a starting broker has checked it, and before it loads its logs. The broker
  exits instead of taking that directory offline.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b'}
topics: [{name: orders, partitions: 2, replication-factor: 3, replicas: [[1, 2, 3], [1, 2, 3]]}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 10s
after-last-heal: 1s
recovery-limit: 30s
min-acknowledged: 10
faults:
  # A broker loads its logs only after it has fetched the metadata.
  - {id: no-metadata, at: 1s, hold: {from: 2, to: controller, message: request, api: Fetch, nth: 1, count: all}, for: 2s}
  - {id: crash, at: 1200ms, kill: 2, restart-after: 100ms}
  # The broker exits before it can report the directory as offline.
  - {id: disk-fails, at: 2500ms, fail-log-dir: {nodes: 2, log-dir: disk-b}, for: 5s, optional: true}
seed: 1
reproduces:
  ticket: kafka-dir-fails-at-startup
  releases: [4.4.0]
  anomalies: [node-exit]
  step: Error starting LogManager.*cleaner-offset-checkpoint
