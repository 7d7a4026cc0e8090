name: groups-without-members
about: >
  Clients commit the first offsets of new groups in transactions, sometimes in a race with a plain commit, while the
  coordinator removes empty groups and then moves. Kafka 4.0.0 deletes a group whose offsets are pending (KAFKA-19163).
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3}]
properties: {offsets.retention.check.interval.ms: 200}
workload: {name: txn, producers: 1, consumers: 0, end-offset-readers: 0, transactors: 1, offset-committers: 3, rate: 20}
time-limit: 1m
after-last-heal: 2s
faults:
  - {id: moves, when: {acked: 40}, shuffle-leaders: {topic: __consumer_offsets, every: 400ms}, for: 3s}
expect: valid
