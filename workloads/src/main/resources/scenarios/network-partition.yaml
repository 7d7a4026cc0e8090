name: network-partition
about: >
  The network splits twice: first around a leader, then around a minority of the brokers. Clients still reach the
  isolated leader, but it must not acknowledge with acks=all. The other side must elect a new leader, and the logs must
  be equal after the network heals.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 4, in-flight: 4, consumers: 2, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 34s
after-last-heal: 5s
faults:
  - {id: leader-alone, when: {acked: 800}, isolate: leader(orders-0), for: 7s}
  - {id: minority-cut-off, after: {fault: leader-alone, delay: 3s}, halves: {side: minority, effect: cut}, for: 7s}
expect: valid
