name: coordinator-crash
about: The broker that coordinates the consumer group is killed.
workload: {name: group}
require: [durability]
max-unavailable: 20s
time-limit: 2m
after-last-heal: 5s
faults:
  # A wait for reads counts only from the next acknowledgement, which may itself take a broker session.
  - {id: crash, at: 4s, kill: coordinator(sunder), restart-after: 35s}
