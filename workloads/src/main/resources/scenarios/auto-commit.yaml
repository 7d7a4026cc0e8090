name: auto-commit
about: >
  Members leave their commits to the client library, as most applications do. They use both group protocols, so the
  group is converted while they come and go, and its coordinator is killed. Records may come again, but none may be skipped.
target: kafka:4.4.0
topics: [{name: orders, partitions: 4, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {group.consumer.heartbeat.interval.ms: 200, group.consumer.min.heartbeat.interval.ms: 200,
             group.consumer.session.timeout.ms: 6000, group.consumer.min.session.timeout.ms: 6000}
workload: {name: group, producers: 2, consumers: 3, stay: 3s, rate: 60, group-protocols: [classic, consumer],
           consumer: {enable.auto.commit: true, auto.commit.interval.ms: 200, max.poll.records: 2}}
time-limit: 1m
after-last-heal: 8s
faults:
  - {id: coordinator-killed, when: {acked: 300}, kill: leader(__consumer_offsets-0), restart-after: 3s}
expect: valid
