name: held-out-1
about: >
  Broker 2 lags and is elected. The others have records that it lacks, and the responses that make them truncate are
  held.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 4, in-flight: 32, consumers: 1, rate: 50}
time-limit: 5s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, stall: 2-to-1, for: 3s}
  - {at: 1s, delay: {from: [1, 3], to: 2, api: Fetch, message: response, count: all, latency: 700ms}, for: 3s}
  - {at: 2s, elect: {partition: orders-0, leader: 2}}
