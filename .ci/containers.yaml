name: containers
about: >
  The container run of .ci/run. Each fault waits for an event, so the result does not depend on the speed of the machine.
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 2, rate: 50}
min-acknowledged: 50
time-limit: 45s
faults:
  - {id: lost-responses, when: {acked: 50}, blackhole: {from: follower(orders-0), to: leader(orders-0), direction: response}, for: 5s}
  - {id: leader-killed, after: {fault: lost-responses, delay: 2s}, kill: leader(orders-0), restart-after: 3s}
expect: valid
