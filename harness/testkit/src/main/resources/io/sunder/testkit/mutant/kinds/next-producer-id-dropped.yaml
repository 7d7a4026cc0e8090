name: next-producer-id-dropped
about: >
  A transactional id starts five epochs before its last one. Its partitions and its group are on another broker than its
  coordinator, so that the trace has the requests that the coordinator rejects.
topics:
  - {name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}
  - {name: invoices, replicas: [[2, 3, 1]], config: {min.insync.replicas: 2}}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, epochs-left: 5}
time-limit: 3s
recovery-limit: 10s
min-acknowledged: 20
seed: 1
faults:
  - {at: 0s, elect: {partition: __consumer_offsets-0, leader: 2}}
