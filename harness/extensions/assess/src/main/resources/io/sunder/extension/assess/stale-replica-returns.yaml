name: stale-replica-returns
about: One replica is down for maintenance. The others crash, and the first one returns before them.
require: [durability]
time-limit: 2m
after-last-heal: 5s
faults:
  # Broker 3 stands for the last replica, and brokers 1 and 2 for all others.
  - {id: maintenance, at: 4s, stop: 3, restart-after: 12s}
  - {id: crash, at: 14s, kill: [1, 2], restart-after: 25s}
