name: defect-kip-320
about: >
  A follower learns of every election seconds late. It is still in the first epoch while broker 2 led a second one and
  broker 1 leads a third one, with broker 3 in the ISR and broker 2 out of it. A leader that looks only at the epoch of
  a fetcher's last record (KIP-320, the rejected first try) counts its fetches and so acknowledges. Then the follower
  learns of the second epoch: it truncates against broker 2, and leads when broker 1 dies. Needs the embedded link
  engine.
target: target-broker
topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 1}}]
# Nobody gives up on a late answer.
properties: {replica.lag.time.max.ms: 30000, controller.socket.timeout.ms: 30000}
# Nobody reads meanwhile: what was acknowledged and read before it is lost is called vanished-read.
# Many producers' batches keep coming, so that each answer brings more: the follower never knows that all it has is committed.
workload: {name: log, producers: 8, in-flight: 64, consumers: 0, rate: 400, producer: {linger.ms: 100}}
time-limit: 26s
min-acknowledged: 50
faults:
  # A round of the metadata takes 6 s: the two elections come in two rounds.
  - {id: third-hears-late, at: 3s, delay: {from: 3, to: controller, api: Fetch, message: response, count: all, latency: 6s}, for: 15s}
  - {id: second-leads, at: 6s, elect: {partition: orders-0, leader: 2}}
  # The controller takes broker 2 for dead and elects broker 1; broker 2 goes on in its epoch.
  - {id: second-alone, at: 8s, blackhole: {from: 2, to: controller}, for: 12s}
  - {id: clients-leave-second, at: 9s, cut: {from: client, to: 2}, for: 11s}
  # What the follower has is acknowledged 200 ms before it hears so.
  - {id: watermark-late, at: 9s, delay: {from: 3, to: 1, api: Fetch, message: response, count: all, latency: 200ms}, for: 10s}
  - {id: first-dies, at: 16500ms, kill: 1, restart-after: 6s}
expect: valid
