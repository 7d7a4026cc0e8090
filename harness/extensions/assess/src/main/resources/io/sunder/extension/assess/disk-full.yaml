name: disk-full
about: The leader's disk fills up. It is freed later, and the broker restarts.
require: [durability]
max-unavailable: 20s
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: disk-full, at: 4s, disk-full: {nodes: leader(orders-0)}, for: 25s}
