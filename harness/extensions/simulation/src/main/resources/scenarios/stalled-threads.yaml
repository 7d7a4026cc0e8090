name: stalled-threads
about: >
  Single threads of a broker stop while the others go on. First a follower's fetchers stall, so that it leaves the ISR.
  Then a leader's request handlers stall, although it still sends heartbeats.
target: kafka:4.4.0
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 2, consumers: 1, rate: 50}
time-limit: 12s
faults:
  - {id: fetchers, at: 2s, stall-threads: {nodes: follower(orders-0), threads: 'ReplicaFetcherThread-*'}, for: 3s}
  - {id: handlers, at: 7s, stall-threads: {nodes: leader(orders-0), threads: '*request-handler-*'}, for: 3s}
expect: valid
