# NOT TESTED: written from AutoMQ's documentation. See docs/more/other-brokers.md.
name: automq
ids: {from: 1}
diskless: true
ports: {kafka: client, direct: direct, internal: peer}
image: &image ${env.AUTOMQ_IMAGE:-automqinc/automq:1.5.0}
env: &env
  KAFKA_S3_ACCESS_KEY: sunder
  KAFKA_S3_SECRET_KEY: sunder-test
  KAFKA_HEAP_OPTS: -Xmx1g -XX:MaxDirectMemorySize=1g
  # AutoMQ writes a server.log of its own there, which must not be Sunder's.
  LOG_DIR: ${dir}/logs
command: &command
  - /bin/sh
  - -c
  - cat common role >server.properties && exec ${env.AUTOMQ_HOME:-/opt/automq/kafka}/bin/kafka-server-start.sh server.properties
files:
  role: |
    process.roles=broker
    inter.broker.listener.name=INTERNAL
    listeners=INTERNAL://${address}:${internal},CLIENT://${address}:${kafka},DIRECT://${address}:${direct}
    advertised.listeners=INTERNAL://${host}:${internal},CLIENT://${client.host}:${client.port},DIRECT://${direct.host}:${direct.port}
  common: &common |
    node.id=${id}
    log.dirs=${data}
    controller.listener.names=CONTROLLER
    controller.quorum.voters=${controllers: $id@$host:$raft}
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,CLIENT:PLAINTEXT,DIRECT:PLAINTEXT
    cluster.id=${cluster}
    elasticstream.enable=true
    s3.data.buckets=0@s3://data?region=us-east-1&pathStyle=true&endpoint=http://${s3.host}:${s3.port}
    s3.ops.buckets=1@s3://data?region=us-east-1&pathStyle=true&endpoint=http://${s3.host}:${s3.port}
    s3.wal.path=0@s3://data?region=us-east-1&pathStyle=true&endpoint=http://${s3.host}:${s3.port}
    offsets.topic.num.partitions=1
    transaction.state.log.num.partitions=1
    ${properties}
controller:
  ports: {raft: peer}
  image: *image
  env: *env
  command: *command
  files:
    common: *common
    role: |
      process.roles=controller
      listeners=CONTROLLER://${address}:${raft}
      advertised.listeners=CONTROLLER://${host}:${raft}
faults: [links, kill, stop, pause, wipe, rolling-restart, config]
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
