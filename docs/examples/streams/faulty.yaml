name: streams-faulty
about: With at_least_once, an instance that is killed before its commit has its invoices written again.
properties:
  broker.session.timeout.ms: 6000   # a busy machine must not get healthy brokers fenced
workload:
  name: application
  command: java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar target/billing.jar processing.guarantee=at_least_once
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
    when: {event: {is: request, api: OffsetCommit, sender: instance(any), nth: 3}}
    kill: event(sender)
    restart-after: 1s
  - {after: crash, kill: leader(invoices-0), restart-after: 1s}
time-limit: 2m
after-last-heal: 2s
