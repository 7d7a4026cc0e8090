name: snapshot-forgets-producers
about: The response to the only batch in flight is lost, and the broker restarts.
brokers: 1
topics: [{name: orders, replication-factor: 1}]
workload: {name: log, producers: 1, in-flight: 1, consumers: 1, rate: 20, producer: {request.timeout.ms: 10000, delivery.timeout.ms: 60000}}
time-limit: 8s
min-acknowledged: 10
seed: 1
faults:
  - {id: responses-lost, when: {acked: 20}, drop: {from: client, to: 1, api: Produce, message: response, count: all}, for: 3s}
  - {when: {witnessed: responses-lost, delay: 1s}, stop: 1, restart-after: 1s}
