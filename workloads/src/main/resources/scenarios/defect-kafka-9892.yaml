name: defect-kafka-9892
about: >
  Producer state must survive a broker restart. Produce responses are dropped while a follower is killed, restarts and
  is elected. The producers then retry batches that the first leader had appended. A broker that does not rebuild its
  producer state on startup (KAFKA-9892) appends them a second time.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
# The request timeout outlasts the follower's restart, so that no producer retries before it is elected.
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 400, producer: {request.timeout.ms: 30000, delivery.timeout.ms: 60000}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 1m
after-last-heal: 4s
min-acknowledged: 50
faults:
  - {id: response-lost, at: 3s, drop: {from: client, to: leader(orders-0), api: Produce, message: response, count: all}, for: 22s}
  - {id: second-dies, at: 4s, kill: 2, restart-after: 2s}
  - {id: second-leads, when: {isr-restored: orders-0}, elect: {partition: orders-0, leader: 2}}
expect: valid
