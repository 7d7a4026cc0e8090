name: revoked-partitions-kept
about: Members leave and join their group. There are no faults.
topics: [{name: orders, partitions: 3}]
workload: {name: group, client: "java:target", producers: 1, consumers: 3, rate: 50, stay: 3s}
time-limit: 10s
min-acknowledged: 20
seed: 1
