name: streams-stateful
about: Kafka Streams with exactly_once_v2, state stores and standby replicas keeps its totals. This is meant for a hunt.
properties:
  transaction.abort.timed.out.transaction.cleanup.interval.ms: 500
workload:
  name: application
  command: >-
    java -cp target/billing.jar example.Totals state.dir=$SUNDER_DATA/state-$SUNDER_INSTANCE
    replication.factor=3 num.standby.replicas=1 num.stream.threads=2
  instances: 2
  reads: orders
  guarantee: exactly-once
  outputs:
    - {topic: copies}
    - {topic: sums, id: key, compare: latest, expected: {command: python3 totals.py}}
    - {topic: counts, id: key, compare: latest, expected: {command: python3 totals.py}}
  rate: 10
  settle: 3s
faults:
  - {at: 2s, preempt: {nodes: instance(2), percent: 20}, for: 3s}
  - {at: 3s, kill: instance(1), restart-after: 1s}
time-limit: 8s
min-acknowledged: 10
