name: tansu-s3-kill
about: Brokers are killed while their writes to the object store are slow.
target: tansu-s3
brokers: 2
topics: [{name: orders, partitions: 1, replication-factor: 1}]
workload: {name: log, producers: 2, consumers: 1, rate: 10, producer: {request.timeout.ms: 10000}, consumer: {request.timeout.ms: 10000}}
time-limit: 30s
min-acknowledged: 20
faults:
  - {id: slow-store, at: 2s, delay: {from: [1, 2], to: service(s3), latency: 50ms}}
  - {at: 10s, kill: [1, 2], restart-after: 1s}
  - {at: 17s, kill: [1, 2], restart-after: 1s}
  - {at: 24s, kill: [1, 2], restart-after: 1s}
