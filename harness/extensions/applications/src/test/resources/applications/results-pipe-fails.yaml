# A correct sink. Late in the run, the first program in the pipeline of `results` fails, as psql or curl can.
# exit: 2
# says: connection refused
name: results-pipe-fails
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 6000}
workload:
  name: application
  command: python3 results_pipe_fails.py
  reads: orders
  guarantee: at-least-once
  input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
  id: $.id
  results: >-
    (if [ -e "$SUNDER_DATA/unreachable" ]; then echo connection refused >&2; exit 7; fi; cat "$SUNDER_DATA/rows") | sort
faults:
  - {at: 1s, kill: instance(1), restart-after: 500ms}
time-limit: 30s
after-last-heal: 2s
