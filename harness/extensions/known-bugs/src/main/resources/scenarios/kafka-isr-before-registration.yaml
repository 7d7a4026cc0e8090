name: kafka-isr-before-registration
about: >
  The disks of three brokers are replaced one at a time, and each step waits until the ISR is full again. A broker whose
  old registration has not expired joins the ISR before it has registered, but cannot be elected. After the third step
  the empty broker is elected, and all records are lost. Kafka's default timeouts apply.
target: kafka:4.4.0
defaults: kafka
topics: [{name: orders, replicas: [[3, 1, 2]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, consumers: 1, rate: 40}
time-limit: 25s
faults:
  - {id: first-disk, at: 4s, wipe: 1, restart-after: 1s}
  - {id: second-disk, when: {event: {is: isr-expand, partition: orders-0, broker: 1}, delay: 500ms}, wipe: 2, restart-after: 1s}
  - {id: leaders-disk, when: {event: {is: isr-expand, partition: orders-0, broker: 2}, delay: 500ms}, wipe: 3, restart-after: 1s}
seed: 1
reproduces:
  ticket: kafka-isr-before-registration
  releases: [4.4.0]
  anomalies: [unregistered-isr-join, committed-truncation, vanished-read, nonmonotonic-poll]
  step: joined the ISR .* before it had registered
