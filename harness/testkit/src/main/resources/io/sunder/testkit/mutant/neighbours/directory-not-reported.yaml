name: directory-not-reported
about: Brokers with two log directories host a partition that is not reassigned, and one that is.
properties: {log.dirs: 'disk-a,disk-b'}
topics: [{name: orders, partitions: 2, replicas: [[1, 2, 3], [1, 2, 3]]}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 4s
recovery-limit: 60s
min-acknowledged: 10
seed: 1
faults:
  - {at: 1s, reassign: {partition: orders-0, to: [3, 2, 1]}, for: 1s}
