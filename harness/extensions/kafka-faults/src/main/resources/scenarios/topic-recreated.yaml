name: topic-recreated
about: >
  A topic is deleted under a running group and created again, while one broker is down. That broker returns with the
  logs of the old topic, and must replace them. The group must not resume at its old offsets. The history calls the new
  topic orders~2.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: group, producers: 2, consumers: 2, rate: 60}
time-limit: 14s
faults:
  - {id: down, at: 5s, kill: not(coordinator(sunder)), restart-after: 6s}
  - {id: recreated, at: 6s, recreate-topic: orders, for: 1s}
expect: valid
