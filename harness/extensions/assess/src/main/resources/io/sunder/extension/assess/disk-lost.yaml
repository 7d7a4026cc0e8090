name: disk-lost
about: The leader's disk fails, and the broker returns with an empty one.
require: [durability]
max-unavailable: 20s
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: disk-lost, at: 4s, wipe: leader(orders-0)}
  - {wait: {event: fencing, delay: 2s}, within: 25s}
