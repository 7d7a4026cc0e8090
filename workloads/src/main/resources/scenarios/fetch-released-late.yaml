name: fetch-released-late
about: >
  A Fetch response arrives after its follower became leader. A leader is paused, is replaced, and returns as a follower.
  Its return to the ISR is delayed until a Fetch response to it is held. The controller makes it leader again, as the
  preferred replica. Then the old response arrives.
target: kafka:4.4.0
brokers: 2
topics:
  # The other partition keeps the follower's connection to the old leader open after the election.
  - {name: orders, partitions: 2, replication-factor: 2, config: {min.insync.replicas: 1}}
properties:
  leader.imbalance.check.interval.seconds: 1
  replica.lag.time.max.ms: 10000
  replica.socket.timeout.ms: 30000
  controller.socket.timeout.ms: 30000
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 400}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 18s
faults:
  - {id: leader-paused, at: 1s, pause: leader(orders-0), for: 4s}
  # At 4 s the other broker is leader. Its request to add the follower to the ISR is held.
  # The controller is selected by id: a lookup of its role could go to the paused broker and time out.
  - {id: return-held, at: 4s, hold: {from: leader(orders-0), to: 101, api: AlterPartition, message: request, count: all}, for: 5s}
  - {id: fetch-held, at: 8500ms, hold: {from: followers(orders-0), to: leader(orders-0), api: Fetch, message: response, partition: orders-0}, for: 5s}
expect: valid
