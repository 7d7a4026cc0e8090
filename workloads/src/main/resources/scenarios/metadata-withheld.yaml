name: metadata-withheld
about: >
  A follower gets no metadata for 10 s, and misses an election. Its fetches from the leader continue. Meanwhile the
  leader is paused and replaced. Nothing may be lost.
target: kafka:4.4.0
topics:
  - name: orders
    partitions: 1
    replication-factor: 3
    config: {min.insync.replicas: 2}
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
faults:
  - {id: metadata-withheld, at: 2s, hold: {from: follower(orders-0), to: controller, api: Fetch, message: response, count: all}, for: 10s}
  - {id: leader-paused, at: 4s, pause: leader(orders-0), for: 4s}
expect: valid
