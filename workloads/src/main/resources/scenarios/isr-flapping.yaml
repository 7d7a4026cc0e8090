name: isr-flapping
about: >
  The ISR shrinks and grows repeatedly while the leader changes. Fetches take about as long as a replica may lag. A
  record must not count as committed only because a follower left at the right moment. An ISR change that was never
  completed must not lead to a wrong election.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
properties: {replica.lag.time.max.ms: 700, replica.socket.timeout.ms: 5000}
workload: {name: log, producers: 3, in-flight: 8, consumers: 2, rate: 300}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 36s
after-last-heal: 5s
faults:
  - {id: slow-links, when: {acked: 600}, delay: {from: followers(orders-0), to: leader(orders-0), latency: 350ms, jitter: 300ms}, for: 14s}
  - {id: slower-links, when: {acked: 600}, delay: {from: followers(orders-1), to: leader(orders-1), direction: response, latency: 600ms, jitter: 500ms}, for: 14s}
  - {id: leader-paused, when: {isr-shrunk: orders-0}, pause: leader(orders-0), for: 4s}
expect: valid
