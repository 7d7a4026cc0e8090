name: partition-shapes
about: >
  Partial and one-way network partitions. There is a bridge, a ring, a leader that receives nothing, a follower that can
  send nothing, lost heartbeats, and an isolated minority. With acks=all and two in-sync replicas, no record may be
  lost.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 4, consumers: 2, rate: 300}
time-limit: 42s
faults:
  - {id: bridged, at: 3s, bridge: {node: follower(orders-0), links: fetch}, for: 4s}
  - {id: clients-delayed, when: {isr-shrunk: orders-0}, within: 8s, delay: {links: client, latency: 30ms}, for: 2s}
  - {id: ring, after: {fault: bridged, delay: 2s}, majority-ring: {effect: blackhole, links: fetch}, for: 4s}
  - {id: inbound-cut, after: {fault: ring, delay: 2s}, isolate: {node: leader(orders-0), direction: in}, for: 3s}
  - {id: outbound-cut, after: {fault: inbound-cut, delay: 2s}, isolate: {node: follower(orders-1), direction: out, links: fetch}, for: 3s}
  - {id: heartbeats, after: {fault: outbound-cut, delay: 2s}, blackhole: {links: controller, node: leader(orders-1)}, for: 4s}
  - {id: halved, after: {fault: heartbeats, delay: 2s}, halves: minority, for: 4s}
expect: valid
