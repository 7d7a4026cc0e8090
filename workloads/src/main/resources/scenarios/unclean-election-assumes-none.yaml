name: unclean-election-assumes-none
about: >
  Control: like unclean-election, but checked as if unclean elections were forbidden. The lost records are then a
  lost-write.
target: kafka:4.4.0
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
contract: {unclean-leader-election: false}
expect:
  invalid: [lost-write, vanished-read, inconsistent-offsets, nonmonotonic-send, realtime-reorder, end-offset-regression,
            stale-end-offset, incomplete-isr-member, ack-below-min-isr, duplicate, poll-skip, nonmonotonic-poll,
            high-watermark-regression, committed-truncation, replica-divergence, incomplete-leader]
