name: kafka-recreated-replica
about: >
  A broker restarts with a failed log directory before the controller has fenced it. It creates a replica of that
  directory again in the other one. Once the directory is back, it exits at every start.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b'}
# Broker 1 has orders-0 and orders-2 in disk-a.
topics: [{name: orders, partitions: 3, replication-factor: 3, replicas: [[1, 2, 3], [2, 1, 3], [2, 1, 3]]}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 30s
after-last-heal: 1s
recovery-limit: 10s
min-acknowledged: 10
faults:
  - {id: disk-fails, when: {acked: 20}, fail-log-dir: {nodes: 1, log-dir: disk-a}, for: 5s}
  - {id: crash, when: {injected: disk-fails, delay: 50ms}, kill: 1, restart-after: 100ms}
seed: 1
reproduces:
  ticket: kafka-recreated-replica
  releases: [4.4.0]
  anomalies: [unsafe-truncation, node-exit]
  step: Duplicate log directories
