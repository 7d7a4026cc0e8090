name: defect-kip-841
about: >
  A fenced broker must not join the ISR. The follower's heartbeats are held until it is fenced, while its fetches
  continue; later these stall too. If the fenced follower is added to the ISR again (the behaviour before KIP-841), all
  writes wait until it exceeds the lag limit. No safety guarantee is violated; the outage exceeds max-unavailable.
target: target-broker
brokers: 2
topics: [{name: orders, partitions: 1, replication-factor: 2, config: {min.insync.replicas: 1}}]
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
workload: {name: log, producers: 2, in-flight: 4, consumers: 2, rate: 200}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 18s
max-unavailable: 6s
faults:
  - {id: heartbeats-held, at: 2s, hold: {from: followers(orders-0), to: controller, api: BrokerHeartbeat, message: request, count: all}, for: 14s}
  - {id: fetches-stall, at: 6s, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 10s}
expect: valid
