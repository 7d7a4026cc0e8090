name: defect-kafka-13091
about: >
  When the ISR shrinks, the writes that waited for the removed followers must be committed. If the leader does not
  advance its high watermark at that point (KAFKA-13091), the only producer's single send blocks until the followers
  return. No safety guarantee is violated; the outage exceeds max-unavailable.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}]
# One send at a time, without a retry: another write would make the leader update its high watermark.
workload: {name: log, producers: 1, in-flight: 1, consumers: 1, rate: 50,
           producer: {request.timeout.ms: 18000, delivery.timeout.ms: 20000}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 16s
max-unavailable: 6s
faults:
  - {id: followers-silent, at: 2s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 11s}
expect: valid
