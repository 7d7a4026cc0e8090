name: end-offset-is-log-end
about: >
  The leader is replaced while it has unreplicated records. Later sends take their offsets, and time out because the
  responses of the new leader are lost.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 20,
           producer: {enable.idempotence: false, retries: 0, request.timeout.ms: 500},
           consumer: {isolation.level: read_uncommitted}}
time-limit: 7s
min-acknowledged: 10
seed: 1
faults:
  - {at: 1s, cut: {from: [2, 3], to: 1}, for: 2s}
  - {at: 2s, drop: {from: client, to: 2, api: Produce, message: response, count: all}, for: 2s}
  - {at: 2500ms, elect: {partition: orders-0, leader: 2}}
