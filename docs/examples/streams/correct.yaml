name: streams-correct
about: Kafka Streams with exactly_once_v2 writes each invoice once, although an instance and a broker are killed.
properties:
  broker.session.timeout.ms: 6000   # a busy machine must not get healthy brokers fenced
  # Abort the transaction of the killed instance as soon as it has timed out.
  transaction.abort.timed.out.transaction.cleanup.interval.ms: 500
workload:
  name: application
  command: java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar target/billing.jar
  instances: 2
  reads: orders
  writes: invoices
  guarantee: exactly-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.order
  rate: 20
faults:
  # The instance has written invoices, and is about to commit the offsets of their orders.
  - id: crash
    when: {event: {is: request, api: TxnOffsetCommit, sender: instance(any), nth: 3}}
    kill: event(sender)
    restart-after: 1s
  - {after: crash, kill: leader(invoices-0), restart-after: 1s}
time-limit: 2m
after-last-heal: 4s   # until the group has rebalanced
