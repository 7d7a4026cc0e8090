name: voter-changes
about: >
  The active controller is removed from the voters and added again, while the metadata changes. A voter then restarts
  from its own snapshot, and a broker with an empty disk fetches one.
controllers: 3
properties: {metadata.log.max.record.bytes.between.snapshots: 2000}
workload: {name: log, rate: 50, metadata-rate: 20}
time-limit: 2m
after-last-heal: 2s
faults:
  # The removal is witnessed only after the next election.
  - {id: removed, when: {acked: 50}, remove-voter: controller, for: 6s}
  - {id: restarted, after: removed, kill: standby-controller, restart-after: 1s}
  - {after: restarted, wipe: isr-follower(orders-0), restart-after: 1s}
