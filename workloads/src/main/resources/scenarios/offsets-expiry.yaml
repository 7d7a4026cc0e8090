name: offsets-expiry
about: >
  The clients are cut off for longer than offsets.retention.minutes, so their group becomes empty and loses its offsets.
  Its members then start from the beginning, which the contract allows.
target: kafka:4.4.0
brokers: 1
topics: [{name: orders, partitions: 1, replication-factor: 1, config: {min.insync.replicas: 1}}]
properties: {offsets.retention.minutes: 1, offsets.retention.check.interval.ms: 1000}
workload: {name: group, producers: 1, consumers: 1, end-offset-readers: 0, rate: 5}
time-limit: 95s
faults:
  - {id: clients-away, when: {acked: 30}, cut: {from: client, to: 1}, for: 75s}
expect: valid
