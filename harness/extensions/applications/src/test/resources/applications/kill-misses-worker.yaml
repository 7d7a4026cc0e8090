# The command only attaches to a worker that a daemon runs, as `docker compose up` does.
# exit: 2
# says: another process still holds
name: kill-misses-worker
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  services: {daemon: {command: python3 kill_misses_worker.py daemon, ready: grep -q kill-misses-worker /proc/net/unix}}
  command: python3 kill_misses_worker.py
  reads: orders
  writes: invoices
  guarantee: exactly-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
faults:
  - {at: 1s, kill: instance(1), restart-after: 3s}
time-limit: 30s
after-last-heal: 2s
