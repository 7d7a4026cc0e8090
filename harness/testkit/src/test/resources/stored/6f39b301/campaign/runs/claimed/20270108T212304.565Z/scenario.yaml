# as run by: sunder campaign
name: claimed
claim: [durability, acks=all]
target: target-broker
time-limit: 12s
properties: {replica.lag.time.max.ms: 30000}
topics: [{name: orders, partitions: 1, config: {min.insync.replicas: 1}}]
workload: {producers: 1, consumers: 1, rate: 4, producer: {acks: 1, enable.idempotence: false}}
faults:
  - {at: 1s, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 6s}
  - {at: 3s, kill: leader(orders-0), restart-after: 6s}
