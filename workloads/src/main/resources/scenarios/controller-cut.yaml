name: controller-cut
about: >
  The active controller, and then a partition leader, are cut off from the quorum of three. First another controller
  takes over. Then the leader cannot shrink its ISR or learn of its successor, while followers and clients still reach
  it. It must not acknowledge records that its successor lacks, and the old controller must not elect leaders.
target: kafka:4.4.0
controllers: 3
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 3, in-flight: 4, consumers: 2, rate: 300}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 34s
after-last-heal: 5s
faults:
  - {id: controller-alone, when: {acked: 500}, isolate: controller, for: 6s}
  - {id: leader-without-controller, after: {fault: controller-alone, delay: 2s}, cut: {from: leader(orders-0), to: [101, 102, 103]}, for: 6s}
expect: valid
