name: follower-reads
about: Each replica serves a consumer. One follower leaves the ISR and returns, and then the leader is killed.
workload: {name: follower-read}
time-limit: 3m
after-last-heal: 5s
faults:
  - {id: stall, at: 4s, stall: {from: follower(orders-0), to: leader(orders-0)}}
  - wait: {isr-shrunk: orders-0, delay: 2s}
  - heal: stall
  - wait: {isr-restored: orders-0}
  - {id: crash, kill: leader(orders-0)}
  - {wait: {leader-changed: orders-0, delay: 3s}, within: 25s}
