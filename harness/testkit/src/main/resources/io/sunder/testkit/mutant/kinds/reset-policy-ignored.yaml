name: reset-policy-ignored
about: The records that a slow member has yet to fetch are deleted.
topics: [{name: orders}]
workload: {name: group, client: "java:target", producers: 1, consumers: 1, rate: 50, consumer-rate: 10, stay: 0s,
           consumer: {max.partition.fetch.bytes: 1, max.poll.records: 1}}
time-limit: 6s
min-acknowledged: 20
seed: 1
faults:
  - {at: 4s, delete-records: {partition: orders-0, keep: 5}, for: 1s}
