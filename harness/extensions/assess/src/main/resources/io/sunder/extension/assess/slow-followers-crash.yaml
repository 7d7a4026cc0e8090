name: slow-followers-crash
about: Replication is slow, but the followers stay in the ISR. Then the leader is killed.
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: slow, at: 4s, delay: {from: followers(orders-0), to: leader(orders-0), latency: 1s}, for: 7s}
  - {id: crash, at: 10s, kill: leader(orders-0)}
  - {wait: {event: fencing, delay: 2s}, within: 15s}
