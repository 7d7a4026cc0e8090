name: common-faults
about: >
  A tour of common faults on a cluster with acks=all. A follower loses its fetch responses, a fetch link stalls, a
  leader is isolated and then killed, and another leader is paused. With two in-sync replicas, no record may be lost.
target: kafka:4.4.0
brokers: 3
controllers: 1
topics:
  - name: orders
    partitions: 2
    replication-factor: 3
    config: {min.insync.replicas: 2}
workload: {name: log, producers: 4, in-flight: 16, consumers: 3, end-offset-readers: 1, rate: 700, record-size: 100}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 42s
min-acknowledged: 1000
faults:
  - id: lost-responses
    at: 3s
    blackhole: {from: follower(orders-0), to: leader(orders-0), direction: response}
    for: 6s
  - id: stalled-fetches
    at: 11s
    stall: {from: follower(orders-1), to: leader(orders-1)}
    for: 5s
  - id: leader-cut-off
    at: 18s
    isolate: leader(orders-0)
    for: 7s
  # Half a second later it is still the leader, because the controller has not fenced it yet.
  - id: then-killed
    when: {witnessed: leader-cut-off, delay: 500ms}
    kill: leader(orders-0)
    restart-after: 7s
  - id: leader-paused
    at: 31s
    pause: leader(orders-1)
    for: 6s
expect: valid
