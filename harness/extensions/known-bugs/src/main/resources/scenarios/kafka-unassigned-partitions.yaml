name: kafka-unassigned-partitions
about: >
  A static member restarts between the two rounds of a cooperative rebalance. It has given up half of the partitions, but
  its request for the second round is lost. A static member returns without a rebalance, so no member ever gets them.
target: kafka:4.4.0
brokers: 1
topics: [{name: orders, partitions: 4, replication-factor: 1}]
workload:
  name: group
  in-flight: 4
  producers: 1
  consumers: 2
  stay: 1s
  rate: 20
  consumer:
    group.instance.id: member
    heartbeat.interval.ms: 100
    partition.assignment.strategy: org.apache.kafka.clients.consumer.CooperativeStickyAssignor
time-limit: 5s
recovery-limit: 15s
faults:
  # Both members join, the first joins the rebalance, and then requests the second round.
  - {id: second-round-lost, at: 0s, drop: {from: client, to: 1, api: JoinGroup, message: request, nth: 4}, for: 3s}
seed: 1
reproduces:
  ticket: kafka-unassigned-partitions
  releases: [4.4.0]
  anomalies: [no-progress]
  step: received none of the records of orders-2
