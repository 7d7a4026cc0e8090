name: leader-shuffle
about: >
  Leaders change several times a second while fetches are slow. So a new leader often lacks the end of the old one's log,
  and followers truncate again and again.
target: kafka:4.4.0
topics: [{name: orders, partitions: 6, replication-factor: 3, config: {min.insync.replicas: 2}}]
# One batch at a time: with more, Kafka writes some twice (see kafka-9199 and kafka-15591).
workload: {name: log, producers: 4, in-flight: 50, consumers: 2, rate: 100, producer: {max.in.flight.requests.per.connection: 1}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 14s
min-acknowledged: 50
faults:
  - {id: slow, when: {acked: 20}, delay: {links: fetch, latency: 100ms, jitter: 100ms}, for: 9s}
  - {id: shuffled, when: {acked: 20}, shuffle-leaders: {topic: orders, every: 300ms}, for: 9s}
expect: valid
