name: held-out-6
about: >
  The followers of the transaction log stop fetching. The coordinator acknowledges a commit, delivers only some of its
  markers, and is killed.
topics:
  - {name: orders, replication-factor: 2, replicas: [[2, 3]], config: {min.insync.replicas: 1}}
  - {name: invoices, replication-factor: 2, replicas: [[3, 2]], config: {min.insync.replicas: 1}}
properties: {broker.session.timeout.ms: 900, broker.heartbeat.interval.ms: 100,
             replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, rate: 30, transactors: 1, abort-percent: 0}
time-limit: 9s
recovery-limit: 15s
min-acknowledged: 20
seed: 1
faults:
  - {at: 2s, elect: {partition: __transaction_state-0, leader: 1}, optional: true}
  - {at: 2s, elect: {partition: __consumer_offsets-0, leader: 2}, optional: true}
  - {at: 3s, hold: {links: client, api: EndTxn, message: request}, for: 1s}
  - {at: 3700ms, stall: {from: [2, 3], to: 1}, for: 2s}
  - {at: 3700ms, drop: {link: 1-to-3, api: WriteTxnMarkers, message: request, count: all}, for: 2s, optional: true}
  - {at: 4500ms, kill: 1, restart-after: 2s}
