name: throttled-catch-up
about: >
  A restarted follower catches up while replication is throttled. It stays out of the ISR for a long time. Replicas in
  the ISR are not throttled, so writes continue. When the throttle is removed, the follower must rejoin with every
  record.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 3, in-flight: 8, consumers: 2, rate: 400, record-size: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 2m
after-last-heal: 8s
faults:
  # The throttle must outlast the follower's start, which takes 15 s in containers on two CPUs.
  - {id: throttled, when: {acked: 600}, throttle-replication: {partition: orders-0, bytes-per-second: 50000}, for: 45s}
  - {id: follower-killed, when: {acked: 1000}, kill: follower(orders-0), restart-after: 5s}
expect: valid
