# ./sunder run FILE --runtime simulation
name: slow-and-lost
about: A leader is replaced while it has unreplicated records with acks=1. The limit on latency is below linger.ms.
topics: [{name: orders, replicas: [[1, 2, 3]]}]
workload: {name: log, producers: 1, consumers: 0, end-offset-readers: 0, rate: 10, producer-acks: [1],
           producer: {linger.ms: 50}}
max-send-latency: {p50: 10ms}
time-limit: 3s
min-acknowledged: 10
seed: 1
faults:
  - {at: 1s, cut: {from: [2, 3], to: 1}, for: 800ms}
  - {at: 1500ms, elect: {partition: orders-0, leader: 2}}
expect: invalid
