name: zone-failure
about: All nodes in one zone lose power.
racks: [a, b, c]
max-unavailable: 20s
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: zone, at: 4s, power-loss: rack(a), restart-after: 25s}
