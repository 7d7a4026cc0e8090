name: rolling-restart
about: >-
  All brokers are restarted one by one with a controlled shutdown. Leadership moves before a broker stops, so nothing
  may be lost.
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {producers: 4, consumers: 3, rate: 300}
time-limit: 2m
after-last-heal: 5s
unavailable-limit: 3s
faults:
  - {id: roll, when: {acked: 500}, rolling-restart: brokers}
expect: valid
