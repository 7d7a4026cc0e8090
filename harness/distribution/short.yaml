# Run by .ci/release-test: a minimal scenario that exercises nodes, links, clients and a fault.
name: short
brokers: 2
topics: [{name: orders, partitions: 1, replication-factor: 2}]
workload: {name: log, producers: 1, consumers: 1, rate: 50}
time-limit: 8s
min-acknowledged: 1
faults:
  - {at: 1s, pause: 2, for: 500ms}
