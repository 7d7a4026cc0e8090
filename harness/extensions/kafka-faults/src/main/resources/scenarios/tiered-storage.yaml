name: tiered-storage
about: >
  Segments move to a remote store within two seconds. A follower loses its disk, rebuilds its leader epochs and its
  producer state from the store, and then becomes the leader. Uploads fail for a while, and are slow when a leader is
  killed. The final read must get committed transactions, and no aborted ones, from segments that no broker has.
target: kafka:4.4.0
properties: {remote.log.storage.system.enable: true}
topics:
  - name: orders
    partitions: 2
    replication-factor: 3
    replicas: [[1, 2, 3], [3, 1, 2]]
    config: {min.insync.replicas: 2, remote.storage.enable: true, segment.ms: 1000, local.retention.ms: 500}
workload: {name: txn, rate: 20}
time-limit: 2m
after-last-heal: 4s
min-acknowledged: 50
faults:
  - {id: outage, at: 3s, remote-store-error: [1, 2, 3], for: 3s}
  - {id: empty-follower, at: 8s, wipe: 2, restart-after: 2s}
  - {id: promote, when: {isr-restored: orders-0, delay: 1s}, not-before: 8s, elect: {partition: orders-0, leader: 2}, for: 2s}
  - {id: slow, after: {fault: promote, delay: 2s}, slow-remote-store: {nodes: [1, 2, 3], operations: [upload], latency: 1s}, for: 5s}
  - {id: leader-killed, when: {injected: slow, delay: 3s}, kill: leader(orders-1), restart-after: 3s}
expect: valid
