# ./sunder run FILE --runtime simulation
name: slow-follower
about: A follower is cut off, and a throttle then keeps it from catching up. It exceeds all three limits.
topics: [{name: orders, replicas: [[1, 2, 3]]}]
workload: {name: log, producers: 1, consumers: 0, end-offset-readers: 0, rate: 5, record-size: 4000}
max-follower-lag: 2s
max-out-of-isr: 2s
max-catch-up: 1s
time-limit: 7s
min-acknowledged: 10
seed: 1
faults:
  - {at: 500ms, throttle-replication: {partition: orders-0, bytes-per-second: 1000}, for: 6s, optional: true}
  - {at: 1s, cut: 3-to-1, for: 2500ms}
expect: invalid
