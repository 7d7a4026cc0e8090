# The service rejects all input after its restart, until the file has ended.
# exit: 2
# says: the input file ended
name: input-file-ends
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
time-limit: 30s
after-last-heal: 2s
faults:
  - {at: 1s, kill: instance(1), restart-after: 500ms}
min-acknowledged: 20
workload:
  name: application
  settle: 3s
  command: python3 web.py fail
  writes: invoices
  guarantee: at-least-once
  input: {file: orders.txt, send: {url: 'http://127.0.0.1:${SUNDER_PORT}/o'}}
  id: $.id
