name: commit-without-majority
about: >
  The active controller is isolated while it receives writes, and the others elect a new one.
controllers: 3
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {controller.quorum.election.timeout.ms: 200, controller.quorum.fetch.timeout.ms: 700}
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20, metadata-rate: 20}
time-limit: 5s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, isolate: controller, for: 2500ms}
