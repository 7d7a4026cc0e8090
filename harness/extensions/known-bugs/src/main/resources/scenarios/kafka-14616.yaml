name: kafka-14616
about: >
  KAFKA-14616: a topic is deleted and created again while a broker is down. At its start, the broker fails to create the
  new replica because the old one exists, and then deletes the old one. It never joins the ISR. Fixed in 3.7.0.
target: kafka:3.6.2
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 1m
after-last-heal: 2s
recovery-limit: 45s
min-acknowledged: 20
faults:
  - {id: down, when: {acked: 30}, stop: 3, restart-after: 6s}
  - {id: recreated, when: {witnessed: down}, recreate-topic: orders, for: 100ms}
seed: 1
reproduces:
  ticket: KAFKA-14616
  releases: [3.6.2]
  unaffected: kafka:3.7.0
  anomalies: [no-progress]
  step: replicas \[3\] neither advanced nor joined the ISR
  error: Unable to start fetching orders-0 .* due to InconsistentTopicIdException
