name: stale-broker-epoch-joins-isr
about: >
  The request that adds broker 3 to the ISR is held. Meanwhile broker 3 restarts without its unflushed records, and
  cannot fetch.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {broker.session.timeout.ms: 900, broker.heartbeat.interval.ms: 100,
             controller.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
time-limit: 10s
min-acknowledged: 20
seed: 1
faults:
  - {at: 500ms, stall: 3-to-1, for: 2500ms}
  - {at: 2800ms, hold: {from: 1, to: controller, api: AlterPartition, message: request}, for: 5s}
  - {at: 3800ms, lose-unflushed: 3, restart-after: 1200ms}
  - {at: 4s, stall: 3-to-1, for: 5s}
