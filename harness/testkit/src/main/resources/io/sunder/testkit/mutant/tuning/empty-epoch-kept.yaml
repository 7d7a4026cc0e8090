name: empty-epoch-kept
about: >
  Broker 2 leads an epoch without any record, and then follows broker 1 again.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
workload: {name: log, producers: 2, in-flight: 32, consumers: 1, rate: 50}
time-limit: 5s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1s, hold: {links: client, api: Produce, message: request, count: all}, for: 2s}
  - {at: 1500ms, elect: {partition: orders-0, leader: 2}}
  - {at: 2200ms, elect: {partition: orders-0, leader: 1}}
