name: requests-retried
about: While several requests of the producer are on their way, the leader refuses one, and later a connection breaks.
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: slow, at: 4s, delay: {from: client, to: leader(orders-0), latency: 100ms}, for: 8s}
  - {id: refused, at: 6s, error: {from: client, to: leader(orders-0), api: Produce, code: NOT_LEADER_OR_FOLLOWER}, for: 2s}
  - {id: broken, at: 9s, close: {from: client, to: leader(orders-0), api: Produce, message: response}, for: 2s}
