name: defect-kafka-9835
about: >
  Consumers must not read records that are not replicated. The followers' fetches stop, so the leader's newest records
  are nowhere else; then it dies, and a follower leads without them. A broker that lets consumers read up to its log's
  end (KAFKA-9835) showed records that are gone then: others take their offsets. Producers give up soon, or they would
  write the same ones again.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
# The leader keeps its followers in the ISR, so it goes on taking writes that wait.
properties: {replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 8, consumers: 2, rate: 400,
           producer: {request.timeout.ms: 1000, delivery.timeout.ms: 1500}}
time-limit: 13s
faults:
  - {id: fetches-stall, at: 2s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 7s}
  - {id: leader-dies, at: 4s, kill: leader(orders-0), restart-after: 5s}
expect: valid
