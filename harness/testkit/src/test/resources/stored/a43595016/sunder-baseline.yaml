# Known findings: Sunder lists them, but they do not fail a job. Add one with 'sunder baseline add RUN --ticket ID'.
include: kafka # the known bugs of the releases of Apache Kafka
findings:
  - ticket: OURS-1
    versions: {target-broker: [1.0.0]}
    scenario: claimed
    anomalies: [lost-write]
    facts:
      - after-election # the leader changed
      - after-crash # a node was killed
      - after-network-fault # messages were lost, held or delayed
  - ticket: OURS-1
    versions: {target-broker: [1.0.0]}
    scenario: claimed
    anomalies: [stale-end-offset]
  - ticket: OURS-1
    versions: {target-broker: [1.0.0]}
    scenario: claimed
    anomalies: [stale-end-offset]
    facts:
      - after-crash # a node was killed
      - after-network-fault # messages were lost, held or delayed
  - ticket: OURS-1
    versions: {target-broker: [1.0.0]}
    scenario: claimed
    anomalies: [stale-end-offset]
    facts:
      - after-crash # a node was killed
