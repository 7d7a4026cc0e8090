name: log-start-not-checkpointed
about: A follower is restarted gracefully after records have been deleted.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20}
time-limit: 6s
min-acknowledged: 20
seed: 1
faults:
  - {at: 1500ms, delete-records: {partition: orders-0, keep: 10}}
  - {at: 3s, stop: 3, restart-after: 500ms}
