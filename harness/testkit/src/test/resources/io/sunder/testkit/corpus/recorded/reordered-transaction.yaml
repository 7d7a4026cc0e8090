# ./sunder run FILE --runtime simulation --defect sequence-gap-accepted
name: reordered-transaction
about: One batch of a transaction is rejected with a retriable error, while the later ones are in flight.
topics: [{name: orders, replicas: [[1, 2, 3]]}, {name: invoices, replicas: [[2, 3, 1]]}]
workload: {name: txn, producers: 1, in-flight: 4, consumers: 0, end-offset-readers: 0, rate: 10, transactors: 1, sends: 4,
           abort-percent: 0, producer: {batch.size: 0}}
time-limit: 3s
min-acknowledged: 10
seed: 1
faults:
  - {at: 1s, error: {from: client, to: 2, api: Produce, code: NOT_ENOUGH_REPLICAS, nth: 2}, for: 1500ms}
expect: invalid
