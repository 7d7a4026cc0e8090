name: defect-kafka-13091
about: >
  When the ISR shrinks, the writes that waited for the removed followers must be committed. A broker that does not look
  at its high watermark then (KAFKA-13091) lets the one producer, which waits for its one send, wait until the followers
  are back. That breaks no promise about records: the verdict lists it under availability.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}]
# One send at a time, not sent again: another write would make the leader look.
workload: {name: log, producers: 1, in-flight: 1, consumers: 1, rate: 200,
           producer: {request.timeout.ms: 18000, delivery.timeout.ms: 20000}}
time-limit: 16s
unavailable-limit: 6s
faults:
  - {id: followers-silent, at: 2s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 11s}
expect: valid
