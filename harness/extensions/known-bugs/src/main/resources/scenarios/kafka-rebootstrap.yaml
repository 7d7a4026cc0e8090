name: kafka-rebootstrap
about: >
  A Java client that rebootstraps accepts a deposed leader. Broker 1 is isolated, and the producer moves to the new
  leader. That leader's last responses are lost, and then all brokers known to the producer become unreachable. It
  returns to its bootstrap servers and accepts broker 1's old leader epoch. Broker 1 rejects the retry as out of order,
  so the producer bumps its epoch, and the records are written twice despite idempotence. Clients rebootstrap by default
  since 4.0.
target: kafka:4.4.0
topics: [{name: orders, partitions: 1, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 0, rate: 100}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 24s
faults:
  - {id: first-deposed, when: {acked: 50}, isolate: {node: 1, effect: stall}}
  # Only the new leader can acknowledge this many records.
  - {id: responses-lost, when: {acked: 200}, drop: {from: client, to: [2, 3], api: Produce, message: response, count: all}, for: 2s}
  - {id: others-unreachable, when: {witnessed: responses-lost, delay: 500ms}, cut: {from: client, to: [2, 3]}, for: 5s}
  # The producer may still know broker 1, from its own old metadata.
  - {id: first-unreachable, when: {witnessed: responses-lost, delay: 500ms}, cut: {from: client, to: 1}, for: 2s}
seed: 2
reproduces:
  ticket: kafka-rebootstrap
  releases: [4.4.0]
  anomalies: [duplicate]
  step: is at two offsets
  error: 'broker=1\] Error processing append.*\n.*Out of order sequence number'
