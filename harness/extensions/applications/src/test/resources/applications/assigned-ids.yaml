# An HTTP service is killed before it responds, so one event has an id that Sunder never learned.
# exit: 0
# says: VALID
# says: inputs accepted
name: assigned-ids
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 web.py assign
  writes: invoices
  guarantee: exactly-once
  input: {send: {url: 'http://127.0.0.1:${SUNDER_PORT}/orders'}, id: $.id}
  settle: 3s
  id: $.id
faults:
  - {when: {event: {is: response, api: Produce, receiver: instance(1), nth: 20}}, kill: instance(1), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
