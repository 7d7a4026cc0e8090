name: stale-replica-returns
about: One replica is down for maintenance. The others crash, and the first one returns before them.
require: [durability]
time-limit: 2m
after-last-heal: 5s
faults:
  # Broker 3 stands for the last replica, and brokers 1 and 2 for all others.
  - {id: maintenance, at: 4s, stop: 3}
  - wait: {isr-shrunk: orders-0, delay: 4s}
  - {id: crash, kill: [1, 2]}
  - heal: maintenance
  - {wait: {event: unfencing}, within: 13s}
  # The others may have been fenced before that event, or may be fenced after it.
  - wait: 12s
