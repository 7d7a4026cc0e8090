# A program in an image and one on the host store each input in a service in an image. Needs kcat, Bash and Perl.
name: app-mixed
brokers: 1
properties: {group.min.session.timeout.ms: 1000, broker.session.timeout.ms: 9000}
workload:
  name: application
  bootstrap: localhost:9092
  env:
    COPY: kcat -q -u -X auto.offset.reset=earliest -X auto.commit.interval.ms=500 -X session.timeout.ms=3000 -X heartbeat.interval.ms=500
    DB: /dev/tcp/${SUNDER_DB_HOST}/${SUNDER_DB_PORT}
  services:
    db:
      image: eclipse-temurin:25-jdk
      port: 5432
      command: >-
        kcat -b "$SUNDER_BOOTSTRAP" -C -t orders -e && exec perl -MIO::Socket::INET -e
        '$| = 1; $s = IO::Socket::INET->new(LocalPort => 5432, Listen => 9);
        while ($c = $s->accept) { next if fork; print while <$c>; exit }' >>"$SUNDER_DATA/rows"
  programs:
    contained:
      image: eclipse-temurin:25-jdk
      command: bash -c '$COPY -b localhost:9092 -G copy orders >$DB'
    local:
      command: bash -c '$COPY -b localhost:9092 -G copy orders >$DB'
  reads: orders
  results: cat "$SUNDER_DATA/rows"
  guarantee: at-least-once
  input: {value: "{id}"}
  rate: 20
time-limit: 1m
after-last-heal: 1s
min-acknowledged: 10
faults:
  - {at: 1s, pause: instance(contained), for: 500ms}
  - {at: 1s, pause: instance(local), for: 500ms}
  - {id: cut, at: 3s, cut: {from: instance(contained), to: 1}, for: 500ms}
  - {at: 4s, kill: instance(local), restart-after: 500ms}
  - when: {event: {is: request, api: OffsetCommit, sender: instance(1), after: {healed: cut}}}
    kill: event(sender)
    restart-after: 500ms
