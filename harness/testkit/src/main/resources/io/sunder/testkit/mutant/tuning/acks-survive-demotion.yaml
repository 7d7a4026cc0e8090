name: acks-survive-demotion
about: A produce request waits at broker 1 while it is deposed, truncates, and is elected again.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
require: contract
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50, producer-acks: [all, 1], producer: {request.timeout.ms: 5000}}
properties: {replica.lag.time.max.ms: 10000}
time-limit: 6s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, cut: {from: [2, 3], to: 1}, for: 800ms}
  - {at: 1400ms, elect: {partition: orders-0, leader: 2}}
  - {at: 2400ms, elect: {partition: orders-0, leader: 1}}
