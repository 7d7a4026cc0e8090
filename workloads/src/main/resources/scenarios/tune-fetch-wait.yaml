name: tune-fetch-wait
about: >
  What do replica.fetch.wait.max.ms and replica.fetch.min.bytes cost a producer with acks=all? The leader holds a fetch
  until it has that many bytes, or for that long. Under this light load, a high minimum makes each send wait.
matrix: {wait-ms: [100, 500, 2000], min-bytes: [1, 10240]}
properties:
  replica.fetch.wait.max.ms: matrix(wait-ms)
  replica.fetch.min.bytes: matrix(min-bytes)
  replica.lag.time.max.ms: 10000
  replica.socket.timeout.ms: 30000
topics: [{name: orders, partitions: 1, config: {min.insync.replicas: 2}}]
workload: {name: log, rate: 20, producers: 1, consumers: 1, producer: {acks: all, request.timeout.ms: 10000, delivery.timeout.ms: 30000}}
nodes: {far: follower(orders-0)}
faults:
  - wait: {acked: 40}
  - {delay: {from: far, to: leader(orders-0), latency: 5ms}, for: 10s}
  - wait: 2s
