name: stuttering-leader
about: >
  The leader is suspended for most of each second, as under a tight CPU quota. With acks=all and
  min.insync.replicas=2, no acknowledged record may be lost.
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}
workload: {name: log, rate: 100}
time-limit: 10s
faults:
  - id: leader-stutters
    when: {acked: 50}
    stutter: {nodes: leader(orders-0), paused: 700ms, running: 300ms}
    for: 5s
expect: valid
