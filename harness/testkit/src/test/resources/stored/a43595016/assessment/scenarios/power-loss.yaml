# All nodes lose power, and with it what they had not written to their disks.
name: power-loss
target: kafka:4.4.0
brokers: 3
controllers: 3
defaults: kafka
properties: {broker.rack@1: zone-a, broker.rack@2: zone-b, broker.rack@3: zone-c, default.replication.factor: '3', min.insync.replicas: '2', offsets.topic.num.partitions: '1',
  process.roles: 'broker,controller', transaction.state.log.num.partitions: '1'}
topics:
- name: payments
  partitions: 1
  replication-factor: 3
  replicas:
  - [1, 2, 3]
workload:
  name: group
  producers: 1
  consumers: 1
  end-offset-readers: 0
  rate: 50
  record-size: 100
  random-percent: 50
  producer: {acks: '1', linger.ms: '5'}
  stay: 0ms
time-limit: 120s
after-last-heal: 5s
recovery-limit: 360s
min-acknowledged: 100
unavailable-limit: 1s
seed: 1
require: [contract]
faults:
- id: power-loss
  at: 4s
  power-loss: [1, 2, 3]
  restart-after: 12s
expect: valid
