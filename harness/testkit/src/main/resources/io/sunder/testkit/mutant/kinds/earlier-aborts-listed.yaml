name: earlier-aborts-listed
about: >
  A transactor commits and aborts between the records of a producer, while a consumer follows them. The final read gets
  all records in one fetch.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, abort-percent: 20,
           consumer: {fetch.min.bytes: 1000, fetch.max.wait.ms: 200}}
time-limit: 4s
recovery-limit: 10s
min-acknowledged: 20
seed: 1
