name: segment-size-ignored
about: A follower catches up, and the segment size is changed only afterwards.
topics: [{name: orders, replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}]
workload: {name: log, producers: 1, in-flight: 4, consumers: 1, rate: 20, record-size: 1000}
time-limit: 8s
recovery-limit: 45s
min-acknowledged: 10
seed: 1
faults:
  - {at: 1s, cut: 3-to-1, for: 2s}
  - {at: 5s, config: {topic: orders, set: {internal.segment.bytes: 1000000}}, for: 1s}
