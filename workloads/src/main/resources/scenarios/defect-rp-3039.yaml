name: defect-rp-3039
about: >
  Produce responses are lost, so producers retry batches that were already appended. A broker that caches no batch
  metadata (Redpanda 3039) rejects the retry as out of order. The producer then bumps its epoch and writes the same
  records again.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 10s
faults:
  - {id: response-lost, at: 3s, drop: {from: client, to: leader(orders-0), api: Produce, message: response, count: 2}, for: 4s}
expect: valid
