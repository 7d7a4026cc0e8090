# The service is killed after both writes, and before its response.
# exit: 0
# says: VALID
name: dual-write-completed
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
time-limit: 30s
after-last-heal: 2s
faults:
  - {when: {event: {is: response, api: Produce, receiver: instance(1), nth: 20}}, kill: instance(1), restart-after: 500ms}
workload:
  name: application
  settle: 3s
  command: python3 web.py store
  outputs: [{topic: invoices, expected: {command: python3 values.py}}, {results: cat "$SUNDER_DATA/rows"}]
  guarantee: at-least-once
  env: {API_TOKEN: s3cr3tvalue}
  input: {value: '{"id": {id}}', send: {url: 'http://127.0.0.1:${SUNDER_PORT}/hooks/${API_TOKEN}'}}
  id: $.id
