name: protocol-events
about: >
  Faults that wait for steps of the protocol. A leader is killed, and its successor's link to the controller becomes slow
  at its first AlterPartition request after the election. The follower that this request adds to the ISR is paused meanwhile.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 50}
time-limit: 90s
after-last-heal: 3s
faults:
  - {id: leader-killed, when: {acked: 100}, kill: leader(orders-0), restart-after: 3s}
  - id: controller-link-slow
    when: {event: {is: request, api: AlterPartition, after: {event: {is: election, partition: orders-0}}}}
    delay: {from: event(sender), to: event(receiver), latency: 800ms}
    for: 3s
  - {id: follower-paused, when: {event: {is: isr-expand-request, partition: orders-0}}, pause: event(broker), for: 2s}
expect: valid
