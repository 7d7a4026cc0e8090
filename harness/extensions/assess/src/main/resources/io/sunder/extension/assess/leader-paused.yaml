name: leader-paused
about: The leader's process stops until it is replaced, and then continues with its old view of the cluster.
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: pause, at: 4s, pause: leader(orders-0)}
  - {wait: {leader-changed: orders-0, delay: 3s}, within: 25s}
