name: isr-join-before-epoch-start
about: >
  Broker 3 stops fetching and leaves the ISR, which commits the waiting records. Broker 2 has them but does not learn
  that they are committed, and is elected. Broker 3 has reached the old high watermark, and receives nothing more.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {broker.session.timeout.ms: 900, broker.heartbeat.interval.ms: 100,
             replica.lag.time.max.ms: 2000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 64, consumers: 0, rate: 50}
time-limit: 8s
min-acknowledged: 20
seed: 2
faults:
  - {at: 1s, stall: 3-to-1, for: 6s}
  - {at: 2500ms, drop: {link: 2-to-1, api: Fetch, message: response, count: all}, for: 3s}
  - {at: 2500ms, drop: {link: 3-to-2, api: Fetch, message: response, count: all}, for: 4500ms}
  - {at: 4200ms, kill: 1, restart-after: 3s}
