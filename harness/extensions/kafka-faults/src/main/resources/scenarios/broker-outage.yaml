name: broker-outage
about: >
  A broker and the active controller are killed together, and the broker stays down. The next controller must fence it,
  and the other two brokers must serve every client (see KAFKA-18138).
controllers: 3
topics: [{name: orders, partitions: 3, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, rate: 30, metadata-rate: 10}
time-limit: 1m
after-last-heal: 1s
min-acknowledged: 30
faults:
  - {id: down, when: {acked: 30}, kill: leader(orders-0), for: 1s, until: recovered}
  - {when: {injected: down}, kill: controller, restart-after: 2s}
expect: valid
