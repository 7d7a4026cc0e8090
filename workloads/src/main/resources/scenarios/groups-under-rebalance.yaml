name: groups-under-rebalance
about: >
  A consumer group rebalances constantly while its coordinator is killed and a leader is paused. Four members poll,
  commit, leave after a few seconds and rejoin. Records may be delivered again after a rebalance. No poll may skip a
  record, and the final read must find all of them.
target: kafka:4.4.0
topics: [{name: orders, partitions: 4, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: group, producers: 3, in-flight: 4, consumers: 4, stay: 5s, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 34s
after-last-heal: 5s
faults:
  - {id: coordinator-killed, when: {acked: 800}, kill: coordinator(sunder), restart-after: 5s}
  - {id: leader-paused, after: {fault: coordinator-killed, delay: 3s}, pause: leader(orders-0), for: 4s}
expect: valid
