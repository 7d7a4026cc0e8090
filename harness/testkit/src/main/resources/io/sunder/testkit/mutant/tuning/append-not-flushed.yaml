name: append-not-flushed
about: >
  The only replica loses power, while the topic is flushed after every append. An early snapshot of the metadata lets
  the broker start again.
topics:
  - {name: orders, replication-factor: 1, replicas: [[1]], config: {flush.messages: 1}}
properties: {metadata.log.max.snapshot.interval.ms: 1000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 1, rate: 50}
time-limit: 7s
min-acknowledged: 20
seed: 1
faults:
  - {at: 3s, power-loss: 1, restart-after: 1s}
