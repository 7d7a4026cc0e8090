name: future-log-not-promoted
about: A leader moves its log to another directory.
brokers: 1
topics: [{name: orders, replication-factor: 1}]
properties: {log.dirs: 'disk-a,disk-b'}
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 4s
min-acknowledged: 10
seed: 1
faults:
  - {at: 1s, move-replicas: {nodes: 1, partition: orders-0, every: 1m}, for: 1s}
