# The command of `expected` also gets an input whose outcome is unknown, once it is stored.
# exit: 1
# says: 1 result is missing
name: dual-write-expected
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
time-limit: 30s
after-last-heal: 2s
faults:
  - {when: {event: {is: request, api: Produce, sender: instance(1), nth: 20}}, kill: instance(1), restart-after: 500ms}
workload:
  name: application
  settle: 3s
  command: python3 web.py store
  outputs: [{topic: invoices, expected: {command: python3 values.py}}, {results: cat "$SUNDER_DATA/rows"}]
  guarantee: at-least-once
  env: {API_TOKEN: s3cr3tvalue}
  input: {value: '{"id": {id}}', send: {url: 'http://127.0.0.1:${SUNDER_PORT}/hooks/${API_TOKEN}'}}
  id: $.id
