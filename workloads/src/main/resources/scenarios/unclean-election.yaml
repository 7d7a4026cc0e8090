name: unclean-election
about: >
  Control: an unclean election loses records, which the topic allows. Producers use acks=all, but one in-sync replica is
  enough. The leader is alone in the ISR, acknowledges, and is killed.
target: kafka:4.4.0
require: contract
topics:
  - name: orders
    partitions: 1
    replication-factor: 3
    config: {min.insync.replicas: 1, unclean.leader.election.enable: true}
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 22s
faults:
  - {id: followers-cut, at: 3s, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 9s}
  - {id: leader-killed, at: 8s, kill: leader(orders-0), restart-after: 7s}
expect: valid
