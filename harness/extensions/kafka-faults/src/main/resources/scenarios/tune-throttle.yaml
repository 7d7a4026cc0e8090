name: tune-throttle
about: >
  Which replication throttle lets a follower catch up? The producers write 100 kB/s, and a follower returns after 20
  seconds. The throttle must leave room for the writes, and for the follower that is in sync.
matrix: {bytes-per-second: [50000, 250000, 500000]}
properties: {replica.fetch.max.bytes: 20000} # Kafka applies the throttle between fetches
topics: [{name: orders, partitions: 1, config: {min.insync.replicas: 2}}]
workload: {name: log, rate: 20, record-size: 5000, consumers: 1}
nodes: {slow: follower(orders-0)}
faults:
  - wait: {acked: 100}
  - {cut: {from: slow, to: leader(orders-0)}, id: away}
  - wait: 20s
  - {throttle-replication: {partition: orders-0, bytes-per-second: matrix(bytes-per-second)}, id: throttled}
  - wait: 1s
  - heal: away
  - wait: 50s
  - heal: throttled
  - wait: 2s
