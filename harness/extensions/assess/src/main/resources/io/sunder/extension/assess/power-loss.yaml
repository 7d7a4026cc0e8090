name: power-loss
about: All nodes lose power, and with it what they had not written to their disks.
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: power-loss, at: 4s, power-loss: [101, 1, 2, 3], restart-after: 12s}
