name: old-metadata-version
about: >
  New nodes run with the metadata version of Kafka 3.6. A replica is removed and added again, the controller restarts
  (see KAFKA-16583), and the metadata version is raised under load.
features: {metadata.version: 14}
topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
workload: {name: log, rate: 30}
time-limit: 1m
after-last-heal: 2s
min-acknowledged: 30
faults:
  - {id: moved, when: {acked: 30}, reassign: {partition: orders-0, to: [1, 2]}, for: 500ms}
  - {id: restarted, after: moved, kill: controller, restart-after: 500ms}
  # The heal only launches the controller, which can take longer to start than an admin request waits.
  - when: {event: {is: response, api: BrokerHeartbeat, after: {healed: restarted}}, delay: 1s}
    raise-metadata-version: latest
    for: 100ms
expect: valid
