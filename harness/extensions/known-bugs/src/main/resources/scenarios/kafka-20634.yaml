name: kafka-20634
about: >
  KAFKA-20634: a deposed group coordinator acknowledges an offset commit that it has truncated. A commit reaches the
  coordinator but not its followers, and one of them is elected. The old coordinator's metadata thread is held after it
  has made the partition a follower, and before it unloads the group. Another member commits at the new coordinator,
  and that high watermark completes the lost commit. Affects 4.0.0 to 4.3.0; fixed in 4.3.1.
target: kafka:4.3.0
topics: [{name: orders, partitions: 6, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: group, producers: 2, in-flight: 200, consumers: 3, rate: 60, stay: 0s}
time-limit: 12s
after-last-heal: 200ms
min-acknowledged: 20
faults:
  - id: unreplicated
    when: {event: {is: request, api: OffsetCommit, after: {acked: 90}}}
    hold: {from: [1, 2, 3], to: event(receiver), api: Fetch, message: response, count: all}
    for: 600ms
  - id: deposed
    when: {injected: unreplicated}
    elect: {partition: __consumer_offsets-0, leader: isr-follower(__consumer_offsets-0)}
    for: 100ms
  - id: other-commit-late
    when: {event: {is: request, api: OffsetCommit, after: {injected: unreplicated}}}
    hold: {from: client, to: event(receiver), api: OffsetCommit, message: request, count: all}
    for: 150ms
    optional: true
  # An OffsetFetch request would wait behind the commit, and keep its member from the new coordinator.
  - id: others-move-on
    when: {injected: unreplicated}
    close: {from: client, to: leader(__consumer_offsets-0), api: OffsetFetch, message: request, count: all}
    for: 1s
    optional: true
  - id: unloads-late
    when: {event: {is: election, partition: __consumer_offsets-0}}
    preempt: {nodes: event(broker), threads: '*metadata-loader*', classes: '*.coordinator.*', percent: 100, max-hold: 300ms}
    for: 1500ms
seed: 2
reproduces:
  ticket: KAFKA-20634
  releases: [4.3.0]
  unaffected: kafka:4.3.1
  anomalies: [premature-commit]
  step: acknowledged OffsetCommit.* it had become a follower in between
