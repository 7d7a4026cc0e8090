name: defect-kafka-9196
about: >
  Consumers must not read unreplicated records when a segment is rolled. The followers' fetches stop while segments are
  rolled, so the leader's newest records are nowhere else; then it dies, and a follower leads without them. A broker
  that takes a segment's end for the high watermark (KAFKA-9196) showed records that are gone then: others take their
  offsets. Producers give up soon, or they would write the same ones again.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2, segment.bytes: 2000}}]
# The leader keeps its followers in the ISR, so it goes on taking writes that wait.
properties: {replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000}
# Writes that wait must fill more than a segment, and a producer has five batches on their way at most.
workload: {name: log, producers: 8, in-flight: 16, consumers: 2, rate: 400,
           producer: {request.timeout.ms: 1000, delivery.timeout.ms: 1500}}
time-limit: 13s
faults:
  - {id: fetches-stall, at: 2s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 7s}
  - {id: leader-dies, at: 4s, kill: leader(orders-0), restart-after: 5s}
expect: valid
