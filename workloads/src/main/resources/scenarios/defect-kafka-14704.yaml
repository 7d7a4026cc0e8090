name: defect-kafka-14704
about: >
  The leader is cut off from everyone but its clients, and takes writes that nobody else has. Another one is elected and
  commits others in their place. When the old leader follows, the first answer tells it that its log differs, and how
  far the new leader's is committed. A broker that takes the latter first (KAFKA-14704) shows its own records as
  committed until it truncates them: a consumer of that follower sees records that were never committed. The pause
  between two fetches is long enough for a reader to see this.
target: target-broker
racks: [a, b, c]
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
# The leader keeps its followers in the ISR, so it goes on taking writes that wait.
properties: {replica.lag.time.max.ms: 20000, replica.fetch.backoff.ms: 3000}
# Producers give up soon, or they would write the same records again in the same places.
workload: {name: follower-read, producers: 8, in-flight: 8, consumers: 2, rate: 400,
           producer: {request.timeout.ms: 1000, delivery.timeout.ms: 1500}}
time-limit: 20s
faults:
  - {id: leader-cut-off, when: {acked: 300}, isolate: leader(orders-0), for: 7s}
expect: valid
