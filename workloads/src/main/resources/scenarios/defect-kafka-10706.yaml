name: defect-kafka-10706
about: >
  Two elections, and no record between them. Broker 2 is elected, gets nothing to write, and broker 1 is elected again.
  Told that nobody else knows its epoch, broker 2 has no record to remove, but has to forget the epoch: if it does not
  (KAFKA-10706), it is told the same forever, and all writes wait for it until it lags for too long. That breaks no
  promise about records: the verdict lists it under availability. Needs the embedded link engine.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}]
properties: {replica.lag.time.max.ms: 12000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 200}
time-limit: 24s
unavailable-limit: 8s
faults:
  - {id: nothing-for-second, at: 3500ms, hold: {from: client, to: 2, api: Produce, message: request, count: all}, for: 3500ms}
  - {id: second-leads, at: 4s, elect: {partition: orders-0, leader: 2}}
  - {id: first-leads, at: 6s, elect: {partition: orders-0, leader: 1}}
  # A broker that starts finds that the epoch begins at its log's end, and drops it: the cluster becomes whole again.
  - {id: second-starts-again, at: 21s, kill: 2, restart-after: 1s}
expect: valid
