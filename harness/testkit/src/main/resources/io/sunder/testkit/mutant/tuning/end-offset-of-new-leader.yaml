name: end-offset-of-new-leader
about: >
  Broker 2 receives each high watermark late, and is elected while no follower can fetch from it.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 4, in-flight: 32, consumers: 0, end-offset-readers: 2, rate: 50}
time-limit: 5s
min-acknowledged: 20
seed: 1
faults:
  - {at: 500ms, delay: {link: 2-to-1, api: Fetch, message: response, count: all, latency: 400ms}, for: 2s}
  - {at: 1s, stall: {from: [1, 3], to: 2}, for: 3s}
  - {at: 2s, elect: {partition: orders-0, leader: 2}}
