name: kafka-upgrade-without-assignment
about: >
  A group consumes nothing after a static member converts it to the consumer protocol during a rebalance. A lost
  SyncGroup request restarts the rebalance, which clears the assignments. The conversion then keeps the empty
  assignments as current. Only some seeds restart a member with the new protocol at that moment.
target: kafka:4.4.0
brokers: 3
controllers: 1
properties: {broker.heartbeat.interval.ms: '100', broker.rack@1: a, broker.rack@2: b, broker.rack@3: c, broker.session.timeout.ms: '900', controller.socket.timeout.ms: '1000',
  group.consumer.assignment.interval.ms: '100', group.consumer.heartbeat.interval.ms: '100', group.consumer.min.heartbeat.interval.ms: '100',
  group.consumer.min.session.timeout.ms: '2000', group.consumer.session.timeout.ms: '2000', group.min.session.timeout.ms: '2000', group.share.assignment.interval.ms: '100',
  group.share.heartbeat.interval.ms: '100', group.share.initialize.retry.interval.ms: '5000', group.share.min.heartbeat.interval.ms: '100', group.share.min.session.timeout.ms: '2000',
  group.share.session.timeout.ms: '2000', log.segment.delete.delay.ms: '1000', offsets.topic.compression.codec: '1', replica.fetch.max.bytes: '2000',
  replica.fetch.wait.max.ms: '200', replica.lag.time.max.ms: '1000', replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector,
  replica.socket.timeout.ms: '2000', request.timeout.ms: '500', socket.connection.setup.timeout.max.ms: '2000', socket.connection.setup.timeout.ms: '1000',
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
  config: {min.insync.replicas: '1', segment.ms: '200'}
- name: orders-copy
  partitions: 4
  replication-factor: 1
  replicas:
  - [1]
  - [2]
  - [2]
  - [3]
  config: {min.insync.replicas: '1', segment.ms: '200'}
workload:
  name: group
  producers: 2
  in-flight: 200
  consumers: 3
  end-offset-readers: 1
  rate: 60
  record-size: 16
  producer: {delivery.timeout.ms: '1100', metadata.recovery.strategy: none, reconnect.backoff.max.ms: '100', request.timeout.ms: '1000', retry.backoff.max.ms: '100',
    socket.connection.setup.timeout.max.ms: '1000'}
  consumer: {group.id: orders------------------------------------------------------------------------------------------------------------------------------------------------------,
    group.instance.id: member, group.remote.assignor: uniform, heartbeat.interval.ms: '100', max.poll.interval.ms: '700', metadata.recovery.strategy: none,
    partition.assignment.strategy: org.apache.kafka.clients.consumer.RoundRobinAssignor, reconnect.backoff.max.ms: '100', retry.backoff.max.ms: '100',
    socket.connection.setup.timeout.max.ms: '1000'}
  stay: 3s
  group-protocols: [classic, consumer]
time-limit: 18s
after-last-heal: 150ms
recovery-limit: 15s
min-acknowledged: 10
unavailable-limit: 1s
faults:
- id: f1
  when: {acked: 12}
  delay: {links: nodes, message: request, api: AlterPartition, nth: 1, count: all, percent: 30, latency: 150ms, jitter: 150ms}
  for: 8s
  optional: true
- id: f2
  when: {acked: 12}
  delay: {links: client, message: request, api: OffsetCommit, nth: 1, count: all, percent: 50, latency: 1.5s, jitter: 400ms}
  for: 8s
  optional: true
- id: f3
  when:
    event:
      is: request
      api: OffsetCommit
      after: {acked: 12, delay: 428ms}
      max-wait: 3s
  hold:
    from: client
    to: [1, 2, 3]
    message: request
    api: OffsetCommit
    nth: 1
    count: all
  for: 600ms
  optional: true
- id: f3-2
  when: {injected: f3, delay: 300ms}
  stop: 1
  restart-after: 1.2s
  optional: true
- id: f4
  when:
    event:
      is: request
      api: OffsetCommit
      after: {acked: 12, delay: 1.134s}
      max-wait: 3s
  hold:
    from: client
    to: [1, 2, 3]
    message: request
    api: OffsetCommit
    nth: 1
    count: all
  for: 600ms
  optional: true
- id: f4-2
  when: {injected: f4, delay: 300ms}
  stop: 2
  restart-after: 600ms
  optional: true
- id: f5
  when: {acked: 12, delay: 3.768s}
  close: {links: client, message: request, api: SyncGroup, nth: 1, count: 3}
  for: 4.232s
  optional: true
- id: f6
  when:
    event:
      is: request
      api: OffsetCommit
      after: {acked: 12, delay: 3.864s}
      max-wait: 3s
  hold:
    from: client
    to: [1, 2, 3]
    message: request
    api: OffsetCommit
    nth: 1
    count: all
  for: 600ms
  optional: true
- id: f6-2
  when: {injected: f6, delay: 300ms}
  stop: 1
  restart-after: 600ms
  optional: true
seed: 485
reproduces:
  ticket: kafka-upgrade-without-assignment
  releases: [4.4.0]
  anomalies: [no-progress]
  step: received none of the records
