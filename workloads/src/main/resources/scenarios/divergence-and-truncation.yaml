name: divergence-and-truncation
about: >
  An isolated leader accepts writes that it must truncate later. A follower is elected and writes other records at the
  same offsets. The old leader must find by leader epoch where the logs diverge, truncate, and copy. Then the same
  happens to its successor, which is also killed. Each replica's log is read, to find a divergence or a truncation below
  the high watermark. None of the truncated records was acknowledged.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 4, in-flight: 8, consumers: 2, rate: 400, producer: {delivery.timeout.ms: 9000}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 60s
after-last-heal: 5s
faults:
  - {id: leader-with-a-tail, when: {acked: 800}, isolate: {node: leader(orders-0), effect: cut}, for: 6s}
  - {id: next-with-a-tail, when: {isr-restored: orders-0}, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 5s}
  - {id: next-killed, after: {fault: next-with-a-tail, delay: 500ms}, kill: leader(orders-0), restart-after: 4s}
expect: valid
