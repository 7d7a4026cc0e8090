name: retention-and-producer-expiry
about: >
  One hour with Kafka's default timeouts, in which retention deletes segments and the brokers forget idle producers. The
  clients are cut off for longer than a producer id lasts, and a broker stays down until its log is older than the leader's
  log start offset. Use --runtime simulation: on real nodes, it takes the hour.
target: kafka:4.4.0
defaults: kafka
topics:
  - name: orders
    partitions: 1
    replication-factor: 3
    config: {min.insync.replicas: 2, retention.ms: 600000, segment.ms: 120000}
properties:
  producer.id.expiration.ms: 300000
  producer.id.expiration.check.interval.ms: 60000
  # Idle threads would make the hour slow to simulate.
  num.io.threads: 2
  num.network.threads: 1
workload: {name: log, producers: 2, consumers: 1, rate: 1}
time-limit: 1h
faults:
  - {id: clients-away, at: 10m, cut: {from: client, to: [1, 2, 3]}, for: 8m}
  - {id: retention, at: 19m, clean: {topic: orders, segment: 2m}, for: 5m}
  - {id: follower-away, at: 25m, kill: follower(orders-0), restart-after: 20m}
  - {id: leader-killed, at: 52m, kill: leader(orders-0), restart-after: 1m}
expect: valid
