name: connect-mirror
about: Two workers of MirrorMaker 2 with exactly-once support copy each record once. Hunt with --without fail-produce,fence-transaction, because Connect does not restart a failed task.
properties:
  transaction.abort.timed.out.transaction.cleanup.interval.ms: 500
workload:
  name: application
  command: java -cp 'target/lib/*' org.apache.kafka.connect.mirror.MirrorMaker mirror.properties --clusters b
  bootstrap: localhost:19092
  instances: 2
  reads: orders
  writes: a.orders
  guarantee: exactly-once
  order: per-key
  rate: 10
faults:
  - {at: 2s, preempt: {nodes: instance(2), percent: 20}, for: 3s}
  - {at: 3s, kill: instance(1), restart-after: 1s}
time-limit: 8s
min-acknowledged: 10
