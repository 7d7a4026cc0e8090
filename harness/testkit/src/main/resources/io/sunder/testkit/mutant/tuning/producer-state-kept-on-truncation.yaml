name: producer-state-kept-on-truncation
about: >
  Broker 1 appends batches that no follower fetches, and truncates them under a leader that the clients cannot reach. It
  is elected again, and receives their retries.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 8, in-flight: 4, consumers: 1, rate: 16,
           producer: {request.timeout.ms: 1000}}
time-limit: 8s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1500ms, cut: {from: client, to: 2}, for: 3s, optional: true}
  - {at: 2s, cut: {from: [2, 3], to: 1}, for: 600ms}
  - {at: 2200ms, elect: {partition: orders-0, leader: 2}}
  - {at: 3500ms, elect: {partition: orders-0, leader: 1}}
