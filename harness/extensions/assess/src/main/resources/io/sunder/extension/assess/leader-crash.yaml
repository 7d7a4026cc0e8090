name: leader-crash
about: The leader's process is killed while its last records are on their way to the followers.
require: [durability]
max-unavailable: 20s
time-limit: 2m
after-last-heal: 5s
faults:
  # The stall must outlast the kill, which can take a second in a container.
  - {id: in-flight, at: 4s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 3s, optional: true}
  - {id: crash, at: 4300ms, kill: leader(orders-0)}
  - {wait: {leader-changed: orders-0, delay: 3s}, within: 25s}
