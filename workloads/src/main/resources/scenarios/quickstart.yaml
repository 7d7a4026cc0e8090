name: quickstart
about: >
  The links from the followers to the leader are delayed and then cut, and then the leader is killed. With acks=all
  and min.insync.replicas=2, no acknowledged record may be lost.
target: kafka:4.4.0
brokers: 3
controllers: 1
topics:
  - name: orders
    partitions: 2
    replication-factor: 3
    config: {min.insync.replicas: 2}
workload: {name: log, producers: 2, in-flight: 16, consumers: 2, end-offset-readers: 1, rate: 200, record-size: 100}
time-limit: 20s
min-acknowledged: 100
# Each fault waits for an event, so that it also takes effect on a slow machine.
faults:
  - id: links-delayed
    when: {acked: 100}
    delay: {from: followers(orders-0), to: leader(orders-0), latency: 100ms, jitter: 50ms}
    for: 4s
  - id: links-cut
    after: links-delayed
    cut: {from: followers(orders-0), to: leader(orders-0)}
    for: 4s
  # By now the leader has records that no follower has, and must not have acknowledged them.
  - id: leader-killed
    when: {witnessed: links-cut, delay: 2s}
    kill: leader(orders-0)
    restart-after: 3s
expect: valid
