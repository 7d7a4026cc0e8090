# The leader is killed.
name: leader-crash
target: kafka
brokers: 1
controllers: 1
topics:
- name: payments
  partitions: 1
  replication-factor: 1
  replicas:
  - [1]
workload: {name: log, producers: 1, consumers: 1, end-offset-readers: 1, rate: 20, record-size: 100, random-percent: 50}
time-limit: 6s
recovery-limit: 60s
min-acknowledged: 10
unavailable-limit: 1s
seed: 1
require: [contract]
faults:
- {id: crash, at: 2s, kill: leader(payments-0), restart-after: 1s}
expect: valid
