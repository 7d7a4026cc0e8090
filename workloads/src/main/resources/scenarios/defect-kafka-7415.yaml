name: defect-kafka-7415
about: >
  Two elections happen, and the second new leader writes no record. Broker 2 has records that are acknowledged, but does
  not know that, when it is elected; it appends a tail that no follower fetches. Broker 1 is elected again and gets
  nothing to write. A leader that notes its epoch only with its first record (KAFKA-7415) can't tell broker 2 where the
  epoch of its tail ends; broker 2 then truncates to its high watermark, below what is acknowledged, and leads when
  broker 1 dies. Needs the embedded link engine.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}]
# All stay in the ISR, so that each of them may be elected; nobody gives up on the lost answer.
properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
# Many producers' batches keep coming, so that each answer brings more: the follower never knows that all it has is committed.
# Nobody reads meanwhile: what was acknowledged and read before it is lost is called vanished-read.
workload: {name: log, producers: 8, in-flight: 64, consumers: 0, rate: 400, producer: {linger.ms: 100}}
time-limit: 20s
min-acknowledged: 50
faults:
  # What broker 2 has is acknowledged 200 ms before it hears so.
  - {id: watermark-late, at: 4s, delay: {from: 2, to: 1, api: Fetch, message: response, count: all, latency: 200ms}, for: 3s}
  - {id: second-unheard, at: 5s, blackhole: {from: [1, 3], to: 2}, for: 6s}
  - {id: second-leads, at: 6s, elect: {partition: orders-0, leader: 2}}
  - {id: nothing-for-first, at: 8s, hold: {from: client, to: 1, api: Produce, message: request, count: all}, for: 6s}
  - {id: catching-up-lost, at: 8s, drop: {from: 2, to: 1, api: Fetch, message: response, count: all}, for: 6s}
  - {id: first-leads, at: 9s, elect: {partition: orders-0, leader: 1}}
  - {id: first-dies, at: 11s, kill: 1, restart-after: 5s}
expect: valid
