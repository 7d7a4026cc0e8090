name: claimed
target: target-broker
brokers: 3
controllers: 1
properties: {replica.lag.time.max.ms: '30000'}
topics:
- name: orders
  partitions: 1
  replication-factor: 3
  replicas:
  - [1, 2, 3]
  config: {min.insync.replicas: '1'}
workload:
  name: log
  producers: 1
  consumers: 1
  end-offset-readers: 1
  rate: 4
  record-size: 100
  random-percent: 50
  producer: {acks: '1', enable.idempotence: 'false'}
time-limit: 12s
recovery-limit: 60s
min-acknowledged: 100
unavailable-limit: 1s
seed: 1
claim: [durability, acks=all]
faults:
- id: f1
  at: 1s
  cut:
    from: [2, 3]
    to: 1
  for: 6.004s
  planned:
    id: f1
    at: 1s
    cut: {from: followers(orders-0), to: leader(orders-0)}
    for: 6s
  targets: [2>1, 3>1]
  witness: '2-to-1: 1 connection cut, no bytes passed since; 3-to-1: 1 connection cut, no bytes passed since'
- id: f2
  at: 3s
  kill: 1
  restart-after: 6s
  planned: {id: f2, at: 3s, kill: leader(orders-0), restart-after: 6s}
  targets: [broker-1]
  witness: broker-1 was killed and its process is gone
expect: valid
run: {runtime: simulation, toxiproxy: embedded, ready-timeout: 60s}
