name: append-in-first-epoch
about: A producer without retries writes while a leader with unreplicated records is replaced.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50, producer: {enable.idempotence: false, retries: 0}}
time-limit: 6s
recovery-limit: 15s
min-acknowledged: 10
seed: 1
faults:
  - {at: 1s, blackhole: {from: [2, 3], to: 1}, for: 3s}
  - {at: 1s, blackhole: {from: 1, to: 2}, for: 3s, optional: true}
  - {at: 1500ms, elect: {partition: orders-0, leader: 2}}
