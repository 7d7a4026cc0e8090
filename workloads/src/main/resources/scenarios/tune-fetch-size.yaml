name: tune-fetch-size
about: >
  Which replica.fetch.max.bytes does a distant follower need? The producers write 1.5 MB/s, and a follower copies at
  most one fetch in each round trip. The socket buffers are large, so that they are not the limit.
matrix: {latency: [5ms, 40ms, 200ms], fetch: [100000, 1048576, 10485760]}
properties:
  replica.fetch.max.bytes: matrix(fetch)
  replica.lag.time.max.ms: 5000
  replica.socket.receive.buffer.bytes: 2097152
  socket.send.buffer.bytes: 2097152
topics: [{name: orders, partitions: 1, config: {min.insync.replicas: 2}}]
workload: {name: log, rate: 20, record-size: 75000, consumers: 1, producer: {acks: 1}}
nodes: {far: follower(orders-0)}
faults:
  - wait: {acked: 100}
  - {delay: {from: far, to: leader(orders-0), latency: matrix(latency)}, for: 20s}
  - wait: 2s
