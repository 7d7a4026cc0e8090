name: controller-crash
about: The active controller's process is killed.
require: [durability]
max-unavailable: 20s
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: crash, at: 4s, kill: controller, restart-after: 25s}
