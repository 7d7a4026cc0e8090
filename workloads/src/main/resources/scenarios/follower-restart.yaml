name: follower-restart
about: >
  Two followers are killed and restarted under load, one after the other. The leader must keep acknowledging with the
  remaining ISR. A restarted follower must find its position by leader epoch, catch up and rejoin the ISR. No
  acknowledged record may be lost, and all replicas must be equal at the end.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 3, in-flight: 4, consumers: 2, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 30s
after-last-heal: 5s
faults:
  - {id: follower-killed, when: {acked: 800}, kill: follower(orders-0), restart-after: 4s}
  - {id: another-killed, after: {fault: follower-killed, delay: 2s}, kill: isr-follower(orders-1), restart-after: 4s}
expect: valid
