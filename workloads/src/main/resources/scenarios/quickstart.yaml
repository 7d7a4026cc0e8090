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
unchecked-settings: [rate] # with in-flight, only an upper limit
min-acknowledged: 100
nodes: {first-leader: leader(orders-0)}
# Each step begins when the one before it is over.
faults:
  - wait: {acked: 100}
  - id: links-delayed
    delay: {from: followers(orders-0), to: first-leader, latency: 100ms, jitter: 50ms}
    for: 4s
  - id: links-cut
    cut: {from: followers(orders-0), to: first-leader}
  - wait: {witnessed: links-cut}
  - wait: 2s
  # By now the leader has records that no follower has, and must not have acknowledged them.
  - id: leader-killed
    kill: first-leader
  - wait: 2s
  - heal: links-cut
  - wait: 1s
  - heal: leader-killed
  - wait: 5s
expect: valid
