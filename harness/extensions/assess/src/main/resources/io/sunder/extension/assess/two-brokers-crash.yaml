name: two-brokers-crash
about: The leader and a follower are killed at the same time.
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: crash, at: 4s, kill: [leader(orders-0), isr-follower(orders-0)], restart-after: 20s}
