# A target file for a replicated broker with a controller. It starts the built-in broker like any third-party broker.
# Node ids start at 0 here, but scenarios still refer to the first broker as 1.
# In a checkout, run "./sunder broker --build" first, and after each change of the broker.
name: my-broker
ids: {from: 0}
ports: {kafka: client, direct: direct, internal: peer}
recovered-when: isr
image: &image sunder/target-broker:local
command: &command
  - /bin/sh
  - -c
  - >
    cat common role >server.properties &&
    exec java -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
    -cp '${here}/../../target-broker/target/broker/lib/*:/opt/target-broker/lib/*' io.sunder.broker.TargetBroker server.properties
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
    controller.quorum.bootstrap.servers=${controllers: $host:$raft}
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,CLIENT:PLAINTEXT,DIRECT:PLAINTEXT
    broker.heartbeat.interval.ms=200
    broker.session.timeout.ms=2000
    replica.lag.time.max.ms=1000
    replica.fetch.wait.max.ms=100
    ${properties}
controller:
  ports: {raft: peer}
  image: *image
  command: *command
  files:
    common: *common
    role: |
      process.roles=controller
      listeners=CONTROLLER://${address}:${raft}
      advertised.listeners=CONTROLLER://${host}:${raft}
