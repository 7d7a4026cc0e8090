name: slow-fetches
about: >
  Followers fetch only 2 kB at a time over slow links, and a leader is killed. A batch is larger than that limit, and
  the leader must send it anyway. Followers lag and leave the ISR. The new leader must have every acknowledged record.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.fetch.max.bytes: 2048, replica.fetch.response.max.bytes: 4096}
workload: {name: log, producers: 3, in-flight: 16, consumers: 2, rate: 300, record-size: 600, producer: {linger.ms: 20}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 34s
after-last-heal: 5s
faults:
  - {id: slow-responses, when: {acked: 500}, delay: {from: followers(orders-0), to: leader(orders-0), direction: response, latency: 60ms, jitter: 30ms}, for: 14s}
  - {id: leader-killed, after: {fault: slow-responses, delay: 1s}, kill: leader(orders-0), restart-after: 4s}
expect: valid
