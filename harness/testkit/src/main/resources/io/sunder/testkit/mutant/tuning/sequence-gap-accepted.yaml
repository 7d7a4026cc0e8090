name: sequence-gap-accepted
about: >
  One batch is rejected with a retriable error while later ones are in flight.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
workload: {name: log, producers: 1, in-flight: 32, consumers: 1, rate: 50}
time-limit: 3s
min-acknowledged: 20
seed: 1
faults:
  - {at: 500ms, delay: {from: client, to: 1, latency: 100ms}, for: 2s}
  - {at: 1s, error: {from: client, to: 1, api: Produce, code: NOT_ENOUGH_REPLICAS}, for: 1s}
