name: rolling-upgrade
about: >-
  A cluster is upgraded from Kafka 4.3.1 to 4.4.0 under load. The controller is first. Each broker follows when the
  previous one is back in all ISRs. At the end the metadata version is raised. Nothing may be lost, and partitions are
  unavailable only during leader changes.
target: kafka:4.3.1
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {producers: 4, consumers: 3, rate: 300}
time-limit: 3m
after-last-heal: 5s
unavailable-limit: 5s
faults:
  - {id: upgrade, when: {acked: 500}, upgrade: {to: kafka:4.4.0, finalize: true}}
expect: valid
