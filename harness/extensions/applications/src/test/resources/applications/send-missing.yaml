# The command that sends the input does not exist.
# exit: 254
# says: the command of 'send' exited with status 127
name: send-missing
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: sleep 600
  ready: "true"
  writes: invoices
  guarantee: at-least-once
  input: {send: ./post.sh}
  id: $.id
faults:
  - {at: 1s, pause: instance(1), for: 500ms}
time-limit: 30s
after-last-heal: 2s
