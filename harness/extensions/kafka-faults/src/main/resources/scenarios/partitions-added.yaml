name: partitions-added
about: >
  A topic grows from one partition to four under a running group, and later to six while a broker is down. Producers
  write to the new partitions at once. The group must find them and receive their first records, and the broker must
  create its replicas when it returns.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: group, producers: 2, consumers: 2, rate: 60}
time-limit: 1m
after-last-heal: 3s
faults:
  - {id: grown, when: {acked: 200}, add-partitions: {topic: orders, to: 4}, for: 1s}
  - {id: down, after: {fault: grown, delay: 2s}, kill: 2, restart-after: 4s}
  - {id: grown-again, when: {injected: down, delay: 2s}, add-partitions: {topic: orders, by: 2}, for: 1s}
expect: valid
