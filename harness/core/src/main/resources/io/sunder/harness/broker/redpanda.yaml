# NOT TESTED: written from Redpanda's documentation. See docs/more/other-brokers.md.
name: redpanda
ids: {from: 0}
ports: {kafka: client, direct: direct, rpc: peer, admin: own}
files:
  redpanda.yaml: |
    redpanda:
      node_id: ${id}
      data_directory: ${data}
      developer_mode: true
      empty_seed_starts_cluster: false
      seed_servers: [${peers: {host: {address: $host, port: $rpc}}}]
      rpc_server: {address: ${address}, port: ${rpc}}
      advertised_rpc_api: {address: ${host}, port: ${rpc}}
      kafka_api:
        - {name: client, address: ${address}, port: ${kafka}}
        - {name: direct, address: ${address}, port: ${direct}}
      advertised_kafka_api:
        - {name: client, address: ${client.host}, port: ${client.port}}
        - {name: direct, address: ${direct.host}, port: ${direct.port}}
      admin: [{address: ${address}, port: ${admin}}]
  .bootstrap.yaml: |
    enable_metrics_reporter: false
    # 10 MiB, as in rpk's container mode. With the default of 5 GiB, a small disk rejects producers from the start.
    storage_min_free_bytes: 10485760
    write_caching_default: "${property.write_caching_default:-false}"
command: [redpanda, --redpanda-cfg, "${dir}/redpanda.yaml", --smp=1, --memory=1G, --reserve-memory=0M, --overprovisioned]
image: {name: "${env.REDPANDA_IMAGE:-redpandadata/redpanda:v25.1.1}", program: /opt/redpanda/bin/redpanda}
recovered-when: serves
replication: push
# No wipe: a node must not come back empty under its old id.
faults: [links, kill, stop, pause, disk-full, rolling-restart, reassign, config]
