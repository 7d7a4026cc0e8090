name: reassignment-under-load
about: >
  Replicas are moved under load, in a cluster of four brokers. First an empty broker copies one partition and replaces
  another replica. Then the second partition moves while its leader is killed. A new replica must not count as complete
  too early, and an old one must not be removed too early.
target: kafka:4.4.0
brokers: 4
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 3, in-flight: 4, consumers: 2, rate: 300}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 36s
faults:
  - {id: moved, when: {acked: 600}, reassign: {partition: orders-0, to: random}}
  - {id: leader-killed, at: 14s, kill: leader(orders-1), restart-after: 5s}
  - {id: moved-meanwhile, at: 15s, reassign: {partition: orders-1, to: random}}
expect: valid
