name: last-epochs
about: >
  Each transactional id starts at the last producer epoch, so its first transaction makes the coordinator assign a new
  producer id. Some transactors crash in that transaction, and the coordinator moves while markers are on their way.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3}]
workload: {name: txn, producers: 1, consumers: 1, end-offset-readers: 0, rate: 30, epochs-left: 1, commits-per-id: 2, crash-percent: 20,
           consumer: {heartbeat.interval.ms: 100}}
time-limit: 1m
after-last-heal: 3s
faults:
  - {id: slow-markers, when: {acked: 10}, delay: {links: fetch, api: WriteTxnMarkers, message: request, count: all, latency: 200ms}, for: 5s}
  - {id: moves, when: {acked: 10}, shuffle-leaders: {topic: __transaction_state, every: 300ms}, for: 5s}
expect: valid
