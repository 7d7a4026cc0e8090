# Stateless brokers of Tansu 0.6 on one bucket of SeaweedFS. See docs/more/other-brokers.md.
name: tansu
ids: discovered
diskless: true
ports: {kafka: client}
command:
  - ${env.TANSU:-tansu}
  - broker
  - --listener-url=tcp://${address}:${kafka}
  - --advertised-listener-url=tcp://${client.host}:${client.port}
  - --storage-engine=s3://data/
env:
  RUST_LOG: ${property.log:-warn}
  NO_COLOR: "1"
  NO_PROXY: ${s3.host}
  AWS_ENDPOINT: http://${s3.host}:${s3.port}
  AWS_ALLOW_HTTP: "true"
  AWS_DEFAULT_REGION: us-east-1
  AWS_ACCESS_KEY_ID: sunder
  AWS_SECRET_ACCESS_KEY: sunder-test
faults: [links, kill, stop, pause, rolling-restart]
services:
  s3:
    ports: {port: peer, grpc: own, master: own, master_grpc: own, volume: own, volume_grpc: own, filer: own, filer_grpc: own}
    image: ${env.SEAWEEDFS_IMAGE:-chrislusf/seaweedfs:4.48}
    env: {AWS_ACCESS_KEY_ID: sunder, AWS_SECRET_ACCESS_KEY: sunder-test}
    command: [/bin/sh, start.sh]
    files:
      start.sh: |
        (for attempt in $(seq 60); do
          sleep 1
          printf 's3.bucket.create -name data\ns3.bucket.list\n' |
            weed shell -master=${address}:${master}.${master_grpc} -filer=${address}:${filer}.${filer_grpc} | grep 'data.*size' &&
            echo 'bucket created' && break
        done) &
        exec weed server -dir=${data} -ip=${address} -ip.bind=${address} -master.volumeSizeLimitMB=256 -volume.max=32 \
          -master.port=${master} -master.port.grpc=${master_grpc} -volume.port=${volume} -volume.port.grpc=${volume_grpc} \
          -filer.port=${filer} -filer.port.grpc=${filer_grpc} -s3 -s3.port=${port} -s3.port.grpc=${grpc}
    ready: {log: bucket created}
