name: cut-followers-crash
about: The followers cannot reach the leader, and leave the ISR. Then the leader is killed.
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: cut, at: 4s, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 55s}
  - {id: crash, when: {isr-shrunk: orders-0, delay: 5s}, kill: leader(orders-0), restart-after: 15s}
