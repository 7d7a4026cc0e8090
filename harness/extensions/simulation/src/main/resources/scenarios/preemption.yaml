name: preemption
about: >
  Threads of all brokers are held at locks and volatile accesses while leaders change. Each seed chooses other places in
  the code, so run it with many seeds.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 50}
time-limit: 10s
faults:
  - {id: preempt, at: 1s, preempt: {nodes: [1, 2, 3], percent: 5, max-hold: 50ms}, for: 8s}
  - {id: elections, at: 1s, shuffle-leaders: {topic: orders}, for: 8s}
expect: valid
