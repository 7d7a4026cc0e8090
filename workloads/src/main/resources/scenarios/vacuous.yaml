name: vacuous
about: >
  Control: the fault is injected on a link without traffic. A topic with one replica has no followers. A run whose
  faults had no effect proves nothing, so the verdict is unknown.
target: kafka:4.4.0
topics:
  - {name: orders, partitions: 1, replication-factor: 1}
workload: {name: log, producers: 2, in-flight: 2, consumers: 1, rate: 200}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 8s
faults:
  - {id: nothing-there, at: 2s, blackhole: 2-to-1, for: 3s}
expect: unknown
