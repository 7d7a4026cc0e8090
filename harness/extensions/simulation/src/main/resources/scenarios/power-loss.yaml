name: power-loss
about: >
  A leader loses power, and later all nodes at once. The first loss damages records that other replicas still have. The
  second must lose nothing, because the topic is flushed after every append by then, and the controller always is.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 50}
time-limit: 22s
faults:
  - {id: leader, at: 2s, power-loss: leader(orders-0), restart-after: 3s}
  - {id: flush, at: 9s, config: {topic: orders, set: {flush.messages: 1}}}
  - {id: everything, at: 13s, power-loss: [1, 2, 3, 101], restart-after: 1s}
expect: valid
