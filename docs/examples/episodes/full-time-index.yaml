# A follower stops fetching when its time index is full; see docs/findings/kafka-full-time-index.md.
# This episode of a hunt is not shrunk. It depends on its seed, and needs --runtime simulation.
name: hunt
about: An episode with the features frequent-cleanup, short-broker-sessions, compressed-offsets, log, compaction, large-records, tombstones,
  mixed-acks, async-consumer.
target: kafka:4.4.0
brokers: 3
controllers: 1
properties: {broker.heartbeat.interval.ms: '100', broker.rack@1: a, broker.rack@2: b, broker.rack@3: c, broker.session.timeout.ms: '900', controller.socket.timeout.ms: '1000',
  group.consumer.assignment.interval.ms: '100', group.consumer.heartbeat.interval.ms: '100', group.consumer.min.heartbeat.interval.ms: '100',
  group.consumer.min.session.timeout.ms: '2000', group.consumer.session.timeout.ms: '2000', group.min.session.timeout.ms: '2000', group.share.assignment.interval.ms: '100',
  group.share.heartbeat.interval.ms: '100', group.share.initialize.retry.interval.ms: '5000', group.share.min.heartbeat.interval.ms: '100', group.share.min.session.timeout.ms: '2000',
  group.share.session.timeout.ms: '2000', log.cleaner.backoff.ms: '100', log.cleaner.io.buffer.load.factor: '0.00015', log.index.size.max.bytes: '4096',
  log.initial.task.delay.ms: '200', log.retention.check.interval.ms: '200', log.segment.delete.delay.ms: '1000', offsets.topic.compression.codec: '1',
  replica.fetch.wait.max.ms: '200', replica.lag.time.max.ms: '1000', replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector,
  replica.socket.timeout.ms: '2000', request.timeout.ms: '2000', socket.connection.setup.timeout.max.ms: '2000', socket.connection.setup.timeout.ms: '1000',
  transaction.abort.timed.out.transaction.cleanup.interval.ms: '200'}
topics:
- name: orders
  partitions: 6
  replication-factor: 3
  replicas:
  - [1, 2, 3]
  - [1, 3, 2]
  - [2, 1, 3]
  - [2, 3, 1]
  - [3, 1, 2]
  - [3, 2, 1]
  config: {cleanup.policy: compact, delete.retention.ms: '100', min.compaction.lag.ms: '0', min.insync.replicas: '2'}
workload:
  name: log
  producers: 2
  in-flight: 200
  consumers: 1
  end-offset-readers: 1
  rate: 240
  record-size: 20000
  producer: {delivery.timeout.ms: '5000', linger.ms: '50', metadata.recovery.strategy: none, reconnect.backoff.max.ms: '100', request.timeout.ms: '1000',
    retry.backoff.max.ms: '100', socket.connection.setup.timeout.max.ms: '1000'}
  consumer: {group.protocol: consumer, metadata.recovery.strategy: none, reconnect.backoff.max.ms: '100', retry.backoff.max.ms: '100', socket.connection.setup.timeout.max.ms: '1000'}
  producer-acks: [all, 1]
  record-keys: 138
  tombstone-percent: 40
time-limit: 18s
after-last-heal: 150ms
recovery-limit: 15s
min-acknowledged: 10
unavailable-limit: 1s
seed: 557
faults:
- id: f1
  when: {acked: 12}
  shuffle-leaders: {topic: orders, every: 100ms}
  for: 4s
  optional: true
- id: f2
  when: {acked: 12}
  delay: {links: nodes, message: response, api: Fetch, nth: 1, count: all, percent: 5, latency: 800ms, jitter: 800ms}
  for: 4s
  optional: true
- id: f3
  when: {acked: 12}
  delay: {links: nodes, message: request, api: AlterPartition, nth: 1, count: all, latency: 150ms, jitter: 150ms}
  for: 4s
  optional: true
- id: f4
  when: {acked: 12}
  clean: {topic: orders, segment: 300ms}
  for: 4s
  optional: true
- id: f5
  when:
    event:
      is: truncation
      after: {acked: 12, delay: 132ms}
      max-wait: 1.2s
    delay: 10ms
  power-loss: event(broker)
  restart-after: 1.539s
  optional: true
- id: f6
  when: {acked: 12, delay: 404ms}
  stop: 3
  restart-after: 2.937s
  optional: true
expect: valid
