name: rolling-restart
about: All nodes are restarted one by one, each after the previous one has caught up.
require: [durability]
time-limit: 10m
after-last-heal: 5s
faults:
  - {id: roll, at: 4s, rolling-restart: all}
