name: kafka-unreported-move
about: >
  A replica is moved to another log directory and back, while the controller's responses are slow. The broker applies
  a response for the first move to the second, and never reports the second to the controller.
target: kafka:4.4.0
properties: {log.dirs: 'disk-a,disk-b'}
topics: [{name: orders, partitions: 6, replication-factor: 3}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 60}
time-limit: 9s
after-last-heal: 3s
recovery-limit: 60s
faults:
  # The broker reports the first move twice. The responses arrive after about 2.8 s and 4.4 s.
  - {id: slow, at: 1s, delay: {from: 2, to: controller, message: response, api: AssignReplicasToDirs, nth: 1, count: all, latency: 1500ms}, for: 4s}
  - {id: move, at: 1200ms, move-replicas: {nodes: 2, partition: orders-0, every: 1m}, for: 500ms}
  # The second future log must not catch up before the second response.
  - {id: throttle, at: 3400ms, config: {brokers: 2, set: {replica.alter.log.dirs.io.max.bytes.per.second: 1}}, for: 2s}
  - {id: move-back, at: 3700ms, move-replicas: {nodes: 2, partition: orders-0, every: 1m}, for: 500ms}
seed: 1
reproduces:
  ticket: kafka-unreported-move
  releases: [4.4.0]
  anomalies: [misplaced-replica]
  step: reported its replicas in .*, but the metadata log has them in
