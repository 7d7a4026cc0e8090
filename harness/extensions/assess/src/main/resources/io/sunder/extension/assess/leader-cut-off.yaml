name: leader-cut-off
about: The leader loses its network to all other nodes, but its clients still reach it.
require: [durability]
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: cut-off, at: 4s, isolate: leader(orders-0)}
  - {wait: {leader-changed: orders-0, delay: 4s}, within: 50s}
