name: coordinator-disk-lost
about: The broker that coordinates the consumer group returns with an empty disk.
# Kafka's default, unless the files have another value.
workload: {name: group, consumer: {auto.offset.reset: latest}}
require: [durability]
max-unavailable: 20s
time-limit: 2m
after-last-heal: 15s
faults:
  - {id: disk-lost, at: 4s, wipe: coordinator(sunder), restart-after: 35s}
