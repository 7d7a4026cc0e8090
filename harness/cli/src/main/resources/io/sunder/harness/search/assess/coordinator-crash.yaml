name: coordinator-crash
about: The broker that coordinates the consumer group is killed.
workload: {name: group}
claim: [durability]
max-unavailable: 20s
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: crash, at: 4s, kill: coordinator(sunder), restart-after: 25s}
