name: transactions-leader-isolated
about: >
  A leader is isolated during transactions, and later killed. The commit and abort markers that it missed must reach its
  successor. No transaction may stay open, or be visible in only some partitions.
target: kafka:4.4.0
topics:
  - {name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}
  - {name: invoices, partitions: 3, replication-factor: 3, config: {min.insync.replicas: 2}}
properties: {transaction.abort.timed.out.transaction.cleanup.interval.ms: 1000}
workload: {name: txn, producers: 2, in-flight: 2, consumers: 2, transactors: 3, sends: 4, abort-percent: 25, rate: 300}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 34s
after-last-heal: 5s
faults:
  - {id: leader-alone, when: {acked: 600}, isolate: leader(invoices-0), for: 6s}
  - {id: leader-killed, after: {fault: leader-alone, delay: 3s}, kill: leader(invoices-1), restart-after: 4s}
expect: valid
