name: defect-kip-320
about: >
  A follower learns of every election several seconds late. Broker 3 is still in the first epoch after broker 2 has led
  a second one and broker 1 leads a third, with broker 3 in the ISR and broker 2 outside it. A leader that checks only
  the epoch of the fetcher's last record (the rejected first design of KIP-320) counts these fetches and acknowledges
  writes. Broker 3 then learns of the second epoch, truncates against broker 2, and is elected when broker 1 is killed.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}]
# Delayed responses must not time out.
properties: {replica.lag.time.max.ms: 30000, controller.socket.timeout.ms: 30000}
# No consumers: a lost record that had been read would be reported as vanished-read instead.
# With many producers, every fetch response has new records, so the follower's high watermark always trails its log end.
workload: {name: log, producers: 8, in-flight: 64, consumers: 0, rate: 400, producer: {linger.ms: 100}}
unchecked-settings: [rate] # with in-flight, only an upper limit
time-limit: 26s
min-acknowledged: 50
faults:
  # Each metadata fetch takes 6 s, so the two elections arrive separately: the second fetch is served
  # at about 8 s, midway between them.
  - {id: third-learns-late, at: 2s, delay: {from: 3, to: controller, api: Fetch, message: response, count: all, latency: 6s}, for: 16s}
  - {id: second-leads, at: 6s, elect: {partition: orders-0, leader: 2}}
  # The controller fences broker 2 and elects broker 1, while broker 2 continues in its old epoch.
  - {id: second-alone, at: 8s, blackhole: {from: 2, to: controller}, for: 12s}
  - {id: clients-leave-second, at: 9s, cut: {from: client, to: 2}, for: 11s}
  # Records are acknowledged 200 ms before the follower receives the new high watermark.
  - {id: watermark-late, at: 9s, delay: {from: 3, to: 1, api: Fetch, message: response, count: all, latency: 200ms}, for: 10s}
  - {id: first-dies, at: 16500ms, kill: 1, restart-after: 6s}
expect: valid
