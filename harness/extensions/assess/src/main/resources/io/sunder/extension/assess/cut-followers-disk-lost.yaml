name: cut-followers-disk-lost
about: The followers cannot reach the leader, and leave the ISR. Then the leader's disk fails.
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: cut, at: 4s, cut: {from: followers(orders-0), to: leader(orders-0)}}
  - wait: {isr-shrunk: orders-0, delay: 5s}
  - {id: disk-lost, wipe: leader(orders-0)}
  - {wait: {event: fencing, delay: 2s}, within: 15s}
