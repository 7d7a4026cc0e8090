name: flush-does-not-wait
about: A producer flushes after every fifth send. There are no faults.
topics: [{name: orders}]
workload: {name: log, client: "java:target", producers: 1, consumers: 1, rate: 50, sends-per-flush: 5}
time-limit: 3s
min-acknowledged: 20
seed: 1
