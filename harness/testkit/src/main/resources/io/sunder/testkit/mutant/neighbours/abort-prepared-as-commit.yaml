name: abort-prepared-as-commit
about: Transactions of version 1 are aborted, and some of their EndTxn requests are late.
brokers: 1
topics: [{name: orders, replication-factor: 1}, {name: invoices, replication-factor: 1}]
features: {metadata.version: 21}
workload: {name: txn, producers: 1, in-flight: 4, consumers: 1, transactors: 2, abort-percent: 50, rate: 30}
time-limit: 5s
recovery-limit: 15s
min-acknowledged: 10
seed: 1
faults:
  - {at: 1s, delay: {links: client, api: EndTxn, message: request, count: all, latency: 100ms}, for: 2s}
