name: vote-for-shorter-log
about: >
  Controller 102 stops fetching, and controller 101, which leads, is killed. Only the vote requests of 102 arrive.
controllers: 3
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {controller.quorum.election.timeout.ms: 3000, controller.quorum.election.timeout.ms@101: 100,
             controller.quorum.election.timeout.ms@102: 500, controller.quorum.fetch.timeout.ms: 700}
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20, metadata-rate: 20}
time-limit: 7s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, cut: {from: 102, to: 101}, for: 2s}
  - {at: 2s, kill: 101, restart-after: 3s}
  - {at: 2s, drop: {from: 103, to: 102, api: Vote, message: request, count: all}, for: 3s}
