name: cleaned-logs
about: >
  Transactions read a topic with a size limit, and write values and tombstones to a compacted one. The logs of both
  coordinators are compacted too. A broker is killed meanwhile, and the coordinators move and load their cleaned logs.
target: kafka:4.4.0
topics:
  - {name: clicks, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2, retention.bytes: 4000}}
  - {name: totals, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2, cleanup.policy: compact}}
properties: {log.cleaner.backoff.ms: 300, log.retention.check.interval.ms: 300, log.initial.task.delay.ms: 300}
workload: {name: txn, producers: 1, consumers: 1, transactors: 2, rate: 40, record-keys: 20, tombstone-percent: 20}
time-limit: 16s
faults:
  - {id: retention, when: {acked: 30}, clean: {topic: clicks}, for: 12s}
  - {id: compaction, when: {acked: 30}, clean: {topic: totals}, for: 12s}
  - {id: offsets, when: {acked: 30}, clean: {topic: __consumer_offsets}, for: 12s}
  - {id: states, when: {acked: 30}, clean: {topic: __transaction_state}, for: 12s}
  - {id: offsets-move, when: {witnessed: offsets}, shuffle-leaders: {topic: __consumer_offsets, every: 1s}, for: 5s}
  - {id: states-move, when: {witnessed: states}, shuffle-leaders: {topic: __transaction_state, every: 1s}, for: 5s}
  - {id: leader-killed, when: {witnessed: compaction, delay: 4s}, kill: leader(totals-0), restart-after: 3s}
expect: valid
