name: split-brain
about: >
  A partition has two leaders, and each has a producer on its side of the network. With acks=1, the deposed leader
  acknowledges writes that the heal discards, which that setting permits. One consumer stays with the new leader.
  Another one starts with the deposed leader, and moves to the other side while the network is still split.
topics: [{name: orders, partitions: 1}]
workload:
  rate: 100
  producers: 2
  consumers: 2
  producer: {acks: 1}
  client-groups:
    stranded: {producers: 1}
    roaming: {consumers: 1}
require: contract
nodes: {old: leader(orders-0)}
faults:
  - wait: {acked: 100}
  - {id: split, halves: [old, client-group(stranded), client-group(roaming)]}
  - wait: {leader-changed: orders-0}
  - wait: 8s
  - {id: moved, halves: [old, client-group(stranded)]}
  - heal: split
  - wait: 8s
  - heal: moved
  - wait: 3s
