name: defect-kafka-10706
about: >
  Two elections happen with no record between them. Broker 2 is elected and receives no writes, then broker 1 is elected
  again. Broker 2 has no records to truncate, but must still remove its own epoch from its epoch cache. If it does not
  (KAFKA-10706), it gets the same diverging epoch forever, and all writes wait until it leaves the ISR. No safety
  guarantee is violated; the outage exceeds max-unavailable.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}]
properties: {replica.lag.time.max.ms: 12000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 200}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 24s
max-unavailable: 8s
faults:
  - {id: nothing-for-second, at: 3500ms, hold: {from: client, to: 2, api: Produce, message: request, count: all}, for: 3500ms}
  - {id: second-leads, at: 4s, elect: {partition: orders-0, leader: 2}}
  - {id: first-leads, at: 6s, elect: {partition: orders-0, leader: 1}}
  # On restart, the broker drops the epoch that starts at its log end, so the cluster recovers.
  - {id: second-starts-again, at: 21s, kill: 2, restart-after: 1s}
expect: valid
