# Tansu 0.6 on SQLite; with --property storage=memory://tansu/ in memory. See docs/more/other-brokers.md.
name: tansu
ids: discovered
max-brokers: 1
ports: {kafka: client}
command:
  - ${env.TANSU:-tansu}
  - broker
  - --listener-url=tcp://${address}:${kafka}
  - --advertised-listener-url=tcp://${client.host}:${client.port}
  - --storage-engine=${property.storage:-sqlite://data/tansu.db}
env: {RUST_LOG: "${property.log:-warn}", NO_COLOR: "1"}
