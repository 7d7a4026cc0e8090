# The only instance cannot read its state file after a kill, and exits at every start. The cluster is healthy.
# exit: 1
# says: application-stall
# says: exited with status 1
# says: JSONDecodeError
name: crash-loop
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 crash_loop.py
  reads: orders
  writes: invoices
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
faults:
  - {at: 1s, kill: instance(1), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
