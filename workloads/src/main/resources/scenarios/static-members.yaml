name: static-members
about: >
  Static members (KIP-345) restart without a rebalance, while their coordinator is paused and then moved. The records are
  large and compressed, and the brokers compress them again with another codec.
target: kafka:4.4.0
topics: [{name: orders, partitions: 4, replication-factor: 3, config: {min.insync.replicas: 2, compression.type: zstd}}]
workload: {name: group, producers: 2, consumers: 3, stay: 3s, rate: 40, record-size: 20000, producer: {compression.type: lz4},
           consumer: {group.instance.id: member, partition.assignment.strategy: org.apache.kafka.clients.consumer.CooperativeStickyAssignor}}
time-limit: 1m
after-last-heal: 6s
faults:
  - {id: coordinator-paused, when: {acked: 160}, pause: leader(__consumer_offsets-0), for: 4s}
expect: valid
