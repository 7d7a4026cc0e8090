name: combined-nodes
about: >
  Three nodes are each a broker and a controller. The node of the active controller is isolated, and later a majority
  is killed, which takes both the quorum and two replicas of each partition.
properties: {process.roles: "broker,controller"}
workload: {name: log, rate: 50, metadata-rate: 10}
time-limit: 1m
after-last-heal: 2s
faults:
  - {id: failover, when: {acked: 50}, isolate: controller, for: 4s}
  - {after: {fault: failover, delay: 2s}, kill: controller-majority, restart-after: 2s}
