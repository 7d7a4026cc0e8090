name: defect-kafka-9835
about: >
  Consumers must not read records that are not replicated. The followers' fetches stall, so only the leader has the
  newest records. Then it is killed, and a follower is elected without them. A broker that lets consumers read up to its
  log end (KAFKA-9835) has exposed records whose offsets are then reused. Producer timeouts are short, so that the same
  records are not retried.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
# The followers stay in the ISR, so the leader keeps accepting writes that wait for replication.
properties: {replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 8, consumers: 2, rate: 400,
           producer: {request.timeout.ms: 1000, delivery.timeout.ms: 1500}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 13s
faults:
  - {id: fetches-stall, at: 2s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 7s}
  - {id: leader-dies, at: 4s, kill: leader(orders-0), restart-after: 5s}
expect: valid
