name: alter-partition-held
about: >
  An AlterPartition request is held for 10 s. A follower stops fetching, and the leader's request to shrink the ISR does
  not reach the controller. Until it does, the high watermark must not pass that follower, so writes with acks=all wait.
  Nothing may be lost.
target: kafka:4.4.0
topics:
  - name: orders
    partitions: 1
    replication-factor: 3
    config: {min.insync.replicas: 2}
# With the harness's default of 1 s, the leader would time out the held request and retry.
properties: {controller.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
faults:
  - {id: shrink-held, at: 2s, delay: {from: leader(orders-0), to: controller, api: AlterPartition, message: request, latency: 10s}, for: 15s}
  - {id: follower-silent, at: 3s, stall: {from: follower(orders-0), to: leader(orders-0)}, for: 11s}
expect: valid
