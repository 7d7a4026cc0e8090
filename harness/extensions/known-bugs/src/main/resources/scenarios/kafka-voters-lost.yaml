name: kafka-voters-lost
about: >
  A broker that truncates its metadata log loses the voter set, and never joins the cluster. Controller 101 is elected
  first, and the broker replicates its voter set. The other controllers cannot fetch from it, and elect another leader.
  With the bug, the cluster never becomes ready and the verdict is unknown.
target: kafka:4.4.0
brokers: 2
controllers: 3
properties:
  # Controller 101 is elected first.
  controller.quorum.election.timeout.ms: 3000
  controller.quorum.election.timeout.ms@101: 100
  # The other controllers time out long before 101 resigns. Otherwise it could win the next election too.
  controller.quorum.fetch.timeout.ms@101: 20000
  controller.quorum.fetch.timeout.ms@102: 4000
  controller.quorum.fetch.timeout.ms@103: 4000
  # By default, a broker that cannot register exits after a minute.
  initial.broker.registration.timeout.ms: 600000
topics:
  - {name: orders, replication-factor: 2}
workload: {name: log, in-flight: 4, rate: 100}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 5s
min-acknowledged: 20
faults:
  - {id: nothing-commits, at: start, blackhole: {from: [102, 103], to: 101, direction: request}, for: 25s}
  # A broker that finds the new leader just before it truncates can join, and fails only at its next controller lookup.
  - {id: forces-lookup, at: start, close: {links: controller, api: BrokerRegistration, message: request, count: all}, for: 30s, optional: true}
seed: 1
reproduces:
  ticket: kafka-voters-lost
  releases: [4.3.1, 4.4.0]
  anomalies: []
  step: the cluster is not ready
  error: 'id=[12]\] Truncated to offset 0 from Fetch response(?s)(?!.*Latest set of voters)'
