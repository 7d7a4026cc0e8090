name: kafka-upgrade-without-assignment
about: >
  A group consumes nothing after a static member converts it to the consumer protocol during a rebalance. A lost
  SyncGroup request restarts the rebalance, which clears the assignments. The conversion then keeps the empty
  assignments as current. Only some seeds restart a member with the new protocol at that moment.
target: kafka:4.4.0
brokers: 1
topics: [{name: orders, partitions: 2, replication-factor: 1, config: {min.insync.replicas: 1}}]
properties: {group.consumer.min.heartbeat.interval.ms: 100, group.consumer.heartbeat.interval.ms: 100, group.consumer.assignment.interval.ms: 100}
workload:
  name: group
  producers: 1
  consumers: 2
  end-offset-readers: 1
  rate: 20
  stay: 3s
  group-protocols: [classic, consumer]
  consumer: {group.instance.id: member, heartbeat.interval.ms: 100, reconnect.backoff.max.ms: 100, retry.backoff.max.ms: 100}
time-limit: 12s
min-acknowledged: 10
faults:
  - {id: syncs-are-lost, at: 1s, close: {links: client, api: SyncGroup, message: request, count: all}, for: 6s, optional: true}
seed: 4
reproduces:
  ticket: kafka-upgrade-without-assignment
  releases: [4.4.0]
  anomalies: [no-progress]
  step: received none of the records
