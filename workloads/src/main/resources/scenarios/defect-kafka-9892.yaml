name: defect-kafka-9892
about: >
  Produce responses are lost, and the producers wait for them. Meanwhile a follower dies, starts again, and is elected:
  to it the producers send again what their first leader has written. A broker that does not know the producers of its
  logs after a start (KAFKA-9892) treats it as new, and stores it twice. Needs the embedded link engine.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
# Longer than the follower is away: nobody may retry before it leads.
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 400, producer: {request.timeout.ms: 30000, delivery.timeout.ms: 60000}}
time-limit: 18s
min-acknowledged: 50
faults:
  - {id: response-lost, at: 3s, drop: {from: client, to: leader(orders-0), api: Produce, message: response, count: all}, for: 11s}
  - {id: second-dies, at: 4s, kill: 2, restart-after: 2s}
  - {id: second-leads, at: 12s, elect: {partition: orders-0, leader: 2}}
expect: valid
