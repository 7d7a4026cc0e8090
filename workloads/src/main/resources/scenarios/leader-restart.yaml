name: leader-restart
about: >
  A leader is killed under load, and later its successor. The second kill comes when all replicas are in sync again.
  Each election must pick a replica that has every acknowledged record. A restarted leader must truncate the records
  that only it had.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 3, in-flight: 8, consumers: 2, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 60s
after-last-heal: 5s
faults:
  - {id: leader-killed, when: {acked: 800}, kill: leader(orders-0), restart-after: 4s}
  - {id: next-leader-killed, when: {isr-restored: orders-0}, kill: leader(orders-0), restart-after: 4s}
expect: valid
