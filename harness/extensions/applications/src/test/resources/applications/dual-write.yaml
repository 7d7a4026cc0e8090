# An HTTP service stores an order and then publishes it, without an outbox.
# exit: 1
# says: 1 result is missing
# says: invoices: the application accepted input
# says: was killed
name: dual-write
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 web.py assign store
  outputs: [{topic: invoices}, {results: cat "$SUNDER_DATA/rows"}]
  guarantee: at-least-once
  input: {send: {url: 'http://127.0.0.1:${SUNDER_PORT}/orders'}, id: $.id}
  settle: 3s
  id: $.id
faults:
  - {when: {event: {is: request, api: Produce, sender: instance(1), nth: 20}}, kill: instance(1), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
