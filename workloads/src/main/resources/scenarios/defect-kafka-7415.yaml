name: defect-kafka-7415
about: >
  Two elections happen, and the second new leader writes no record. Broker 2 is elected with acknowledged records above
  its high watermark, and appends more that no follower fetches. Broker 1 is elected again and receives no writes. A
  leader that caches its epoch only with its first record (KAFKA-7415) cannot return the end offset of broker 2's epoch.
  Broker 2 then truncates to its high watermark, which drops acknowledged records, and is elected when broker 1 is
  killed.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}]
# All replicas stay in the ISR, so that any can be elected. The fetch whose response is dropped must not time out.
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
# With many producers, every fetch response has new records, so the follower's high watermark always trails its log end.
# No consumers: a lost record that had been read would be reported as vanished-read instead.
workload: {name: log, producers: 8, in-flight: 64, consumers: 0, rate: 400, producer: {linger.ms: 100}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 20s
min-acknowledged: 50
faults:
  # Records are acknowledged 200 ms before broker 2 receives the new high watermark.
  - {id: watermark-late, at: 4s, delay: {from: 2, to: 1, api: Fetch, message: response, count: all, latency: 200ms}, for: 3s}
  - {id: second-unreachable, at: 5s, blackhole: {from: [1, 3], to: 2}, for: 6s}
  - {id: second-leads, at: 6s, elect: {partition: orders-0, leader: 2}}
  - {id: nothing-for-first, at: 8s, hold: {from: client, to: 1, api: Produce, message: request, count: all}, for: 6s}
  - {id: catching-up-lost, at: 8s, drop: {from: 2, to: 1, api: Fetch, message: response, count: all}, for: 6s}
  - {id: first-leads, at: 9s, elect: {partition: orders-0, leader: 1}}
  - {id: first-dies, at: 11s, kill: 1, restart-after: 5s}
expect: valid
