name: sqlite-faulty
about: A consumer that commits before its write loses orders if it is killed in between.
brokers: 1
properties:
  broker.session.timeout.ms: 6000   # a busy machine must not get healthy brokers fenced
workload:
  name: application
  command: python3 store_orders.py "$SUNDER_DATA/orders.db" --commit-first
  reads: orders
  results: python3 list_orders.py "$SUNDER_DATA/orders.db"
  guarantee: exactly-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  rate: 20
faults:
  # The broker has stored a commit, and the instance does nothing after it.
  - id: after-commit
    when: {event: {is: response, api: OffsetCommit, error: NONE, receiver: instance(any), nth: 3}}
    kill: event(receiver)
    restart-after: 1s
  # The instance has done everything before a commit, and the broker does not receive it.
  - id: before-commit
    when: {event: {is: request, api: OffsetCommit, sender: instance(any), after: {healed: after-commit}}}
    kill: event(sender)
    restart-after: 1s
time-limit: 2m
after-last-heal: 1s
