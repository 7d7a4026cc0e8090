name: narrow-followers-crash
about: The followers' links carry less than the producers write. Then the leader is killed.
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: narrow, at: 4s, throttle: {from: followers(orders-0), to: leader(orders-0), kilobytes-per-second: 1}}
  - {id: crash, at: 10s, kill: leader(orders-0)}
  - {wait: {event: fencing, delay: 2s}, within: 15s}
