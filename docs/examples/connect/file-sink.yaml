name: connect-file-sink
about: The file sink of Kafka Connect, unchanged, loses no record. It writes some twice, which at-least-once allows.
properties:
  broker.session.timeout.ms: 6000   # a busy machine must not get healthy brokers fenced
workload:
  name: application
  command: >-
    java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp 'target/lib/*'
    org.apache.kafka.connect.cli.ConnectStandalone worker.properties sink.properties
  reads: orders
  results: cat "$SUNDER_DATA/orders.txt"
  guarantee: at-least-once
  order: per-key
  rate: 20
faults:
  # The worker has written records to the file, and is about to commit their offsets.
  - id: crash
    when: {event: {is: request, api: OffsetCommit, sender: instance(any), nth: 3}}
    kill: event(sender)
    restart-after: 1s
  - {after: crash, kill: leader(orders-0), restart-after: 1s}
time-limit: 2m
after-last-heal: 2s
