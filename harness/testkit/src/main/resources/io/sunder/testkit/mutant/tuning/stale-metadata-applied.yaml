name: stale-metadata-applied
about: The leader reads the record of a shrink after the controller has confirmed the next expansion.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
properties: {controller.quorum.request.timeout.ms: 10000, controller.quorum.fetch.timeout.ms: 10000}
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
time-limit: 13s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, delay: {from: 1, to: controller, api: Fetch, message: response, count: all, latency: 3s}, for: 9s}
  - {at: 2s, stall: 3-to-1, for: 3s}
  - {at: 6800ms, blackhole: 3-to-1, for: 4s}
  - {at: 9s, optional: true, elect: {partition: orders-0, leader: 3}}
