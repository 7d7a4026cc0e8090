# Two members of a consumer group own one partition, and both process its records; see docs/findings/kafka-stale-assignment.md.
# This episode of a hunt is not shrunk. It depends on its seed, and needs --runtime simulation.
name: hunt
about: An episode with the features spare-broker, frequent-cleanup, short-broker-sessions, compressed-offsets, txn, short-segments, unreplicated-topic,
  compaction, single-record-batches, last-epochs, consumer-protocol, classic-assignor, short-member-sessions, long-group-id, offset-committers.
target: kafka:4.4.0
brokers: 4
controllers: 1
properties: {broker.heartbeat.interval.ms: '100', broker.rack@1: a, broker.rack@2: b, broker.rack@3: c, broker.rack@4: d, broker.session.timeout.ms: '900',
  controller.socket.timeout.ms: '1000', group.consumer.assignment.interval.ms: '100', group.consumer.heartbeat.interval.ms: '100', group.consumer.min.heartbeat.interval.ms: '100',
  group.consumer.min.session.timeout.ms: '2000', group.consumer.session.timeout.ms: '2000', group.min.session.timeout.ms: '2000', group.share.assignment.interval.ms: '100',
  group.share.heartbeat.interval.ms: '100', group.share.initialize.retry.interval.ms: '5000', group.share.min.heartbeat.interval.ms: '100', group.share.min.session.timeout.ms: '2000',
  group.share.session.timeout.ms: '2000', leader.imbalance.check.interval.seconds: '5', log.cleaner.backoff.ms: '100', log.cleaner.io.buffer.load.factor: '0.00015',
  log.index.size.max.bytes: '4096', log.initial.task.delay.ms: '200', log.retention.check.interval.ms: '200', log.segment.delete.delay.ms: '1000',
  offsets.topic.compression.codec: '1', replica.fetch.wait.max.ms: '200', replica.lag.time.max.ms: '1000', replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector,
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
  config: {cleanup.policy: compact, delete.retention.ms: '100', min.compaction.lag.ms: '0', min.insync.replicas: '2', segment.ms: '200'}
- name: orders-copy
  partitions: 4
  replication-factor: 1
  replicas:
  - [1]
  - [2]
  - [2]
  - [3]
  config: {cleanup.policy: compact, delete.retention.ms: '100', min.compaction.lag.ms: '0', min.insync.replicas: '1', segment.ms: '200'}
workload:
  name: txn
  producers: 1
  in-flight: 200
  consumers: 1
  end-offset-readers: 1
  rate: 90
  record-size: 16
  producer: {batch.size: '1', delivery.timeout.ms: '5000', metadata.recovery.strategy: none, reconnect.backoff.max.ms: '100', request.timeout.ms: '1000',
    retry.backoff.max.ms: '100', socket.connection.setup.timeout.max.ms: '1000', transaction.timeout.ms: '6000'}
  consumer: {group.id: orders------------------------------------------------------------------------------------------------------------------------------------------------------,
    group.remote.assignor: range, heartbeat.interval.ms: '100', metadata.recovery.strategy: none, partition.assignment.strategy: org.apache.kafka.clients.consumer.RoundRobinAssignor,
    reconnect.backoff.max.ms: '100', retry.backoff.max.ms: '100', session.timeout.ms: '2000', socket.connection.setup.timeout.max.ms: '1000'}
  record-keys: 138
  transactors: 4
  sends: 3
  abort-percent: 40
  processing-time: 0ms
  commits-per-id: 3
  crash-percent: 30
  epochs-left: 2
  offset-committers: 2
  group-protocols: [classic, consumer]
time-limit: 18s
after-last-heal: 150ms
recovery-limit: 15s
min-acknowledged: 10
unavailable-limit: 1s
seed: 142
faults:
- id: f1
  when: {acked: 12}
  delay: {links: nodes, message: request, api: WriteTxnMarkers, nth: 1, count: all, percent: 30, latency: 600ms, jitter: 300ms}
  for: 4s
  optional: true
- id: f2
  when: {acked: 12}
  shuffle-leaders: {topic: __consumer_offsets, every: 500ms}
  for: 4s
  optional: true
- id: f3
  when: {acked: 12}
  config:
    topic: __consumer_offsets
    set: {max.message.bytes: '1500'}
  for: 4s
  optional: true
- id: f4
  when: {acked: 12}
  delay: {links: client, message: request, api: EndTxn, nth: 1, count: all, percent: 35, latency: 1.8s, jitter: 300ms}
  for: 4s
  optional: true
- id: f5
  when: {acked: 12}
  shuffle-replicas: {topic: orders, every: 400ms}
  for: 4s
  optional: true
- id: f6
  when: {acked: 12}
  clean: {topic: orders, segment: 100ms}
  for: 4s
  optional: true
- id: f7
  when: {acked: 12}
  clean: {topic: __transaction_state, segment: 300ms, delete-retention: 100ms}
  for: 4s
  optional: true
- id: f8
  when: {acked: 12}
  preempt:
    nodes: [1, 2, 3]
    percent: 5
    max-hold: 20ms
  for: 4s
  optional: true
- id: f9
  when: {acked: 12, delay: 170ms}
  isolate: {node: 1, effect: cut}
  for: 2.222s
  optional: true
- id: f10
  when: {acked: 12, delay: 650ms}
  hold: {from: followers(__transaction_state-0), to: leader(__transaction_state-0), message: request, api: Fetch, nth: 1, count: all}
  for: 2.5s
  optional: true
- id: f10-2
  when:
    event:
      is: isr-shrink
      partition: __transaction_state-0
      after: {injected: f10}
      max-wait: 3.7s
    delay: 600ms
  wipe: leader(__transaction_state-0)
  restart-after: 100ms
  optional: true
- id: f11
  when:
    event:
      is: request
      api: WriteTxnMarkers
      after: {acked: 12, delay: 871ms}
      max-wait: 3s
  hold:
    from: [1, 2, 3]
    to: [1, 2, 3]
    message: request
    api: WriteTxnMarkers
    nth: 1
    count: all
  for: 1.5s
  optional: true
- id: f11-2
  when: {injected: f11}
  elect: {partition: __transaction_state-0, leader: isr-follower(__transaction_state-0)}
  for: 100ms
  optional: true
- id: f11-3
  when:
    event:
      is: election
      partition: __transaction_state-0
      after: {injected: f11}
      max-wait: 2.7s
    delay: 400ms
  elect: {partition: __transaction_state-0, leader: event(broker)}
  for: 100ms
  optional: true
- {id: b1, at: 2.284s, branch: 1670382491, for: 1ms, optional: true}
- id: b1-f1
  when: {acked: 12}
  not-before: 2.284s
  stall-threads: {nodes: 101, threads: '*', count: 5}
  for: 1.111s
  optional: true
- id: b1-f2
  when: {acked: 12, delay: 147ms}
  not-before: 2.284s
  shuffle-leaders: {topic: __transaction_state, every: 300ms}
  for: 560ms
  optional: true
- {id: b2, at: 3.652s, branch: 638621445, for: 1ms, optional: true}
- id: b2-f1
  when:
    event:
      is: request
      api: WriteTxnMarkers
      after: {acked: 12}
      max-wait: 3s
  not-before: 3.652s
  hold:
    from: [1, 2, 3]
    to: [1, 2, 3]
    message: response
    api: WriteTxnMarkers
    nth: 1
    count: all
  for: 900ms
  optional: true
- id: b2-f1-2
  when: {injected: b2-f1}
  not-before: 3.652s
  elect: {partition: __transaction_state-0, leader: isr-follower(__transaction_state-0)}
  for: 100ms
  optional: true
- id: b2-f1-3
  when:
    event:
      is: election
      partition: __transaction_state-0
      after: {injected: b2-f1}
      max-wait: 2.1s
    delay: 400ms
  not-before: 3.652s
  elect: {partition: __transaction_state-0, leader: event(broker)}
  for: 100ms
  optional: true
expect: valid
