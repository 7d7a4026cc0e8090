name: held-out-4
about: >
  Broker 2 is killed after some transactions were aborted, recovers its log, and is elected.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {broker.session.timeout.ms: 900, broker.heartbeat.interval.ms: 100}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, abort-percent: 50}
time-limit: 8s
min-acknowledged: 20
seed: 1
faults:
  - {at: 3s, kill: 2, restart-after: 1s}
  - {at: 7s, elect: {partition: invoices-0, leader: 2}}
