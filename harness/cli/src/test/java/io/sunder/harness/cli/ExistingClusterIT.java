package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.broker.BootstrapTarget;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests against an existing Kafka cluster, with one listener for SASL over TLS and one for SASL alone. */
@Tag("scenarios")
class ExistingClusterIT {
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir
    private static Path folder;

    private static Process kafka;
    private static Admin owner;
    private static int tls;
    private static int readable;
    private static String plain;

    @BeforeAll
    static void startKafka() throws Exception {
        String bin = System.getProperty("java.home") + "/bin/";
        assertEquals(
                0,
                start(
                                List.of(bin + "keytool"),
                                "-genkeypair -keyalg EC -dname CN=localhost -ext SAN=dns:localhost -keystore keys.p12 -storepass for-the-test")
                        .waitFor());
        try (var a = new ServerSocket(0);
                var b = new ServerSocket(0);
                var c = new ServerSocket(0);
                var d = new ServerSocket(0)) {
            tls = a.getLocalPort();
            readable = b.getLocalPort();
            plain = "localhost:" + c.getLocalPort();
            Files.writeString(
                    folder.resolve("server.properties"), """
                    node.id=7
                    process.roles=broker,controller
                    log.dirs=data
                    listeners=SASL_SSL://localhost:%d,SASL_PLAINTEXT://localhost:%d,PLAINTEXT://%s,CONTROLLER://localhost:%d
                    listener.security.protocol.map=SASL_SSL:SASL_SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
                    controller.listener.names=CONTROLLER
                    controller.quorum.voters=7@localhost:%4$d
                    sasl.enabled.mechanisms=PLAIN
                    listener.name.sasl_ssl.plain.sasl.jaas.config=%5$s user_tester="sesame";
                    listener.name.sasl_plaintext.plain.sasl.jaas.config=%5$s user_tester="sesame";
                    ssl.keystore.location=keys.p12
                    ssl.keystore.password=for-the-test
                    offsets.topic.replication.factor=1
                    offsets.topic.num.partitions=1
                    group.initial.rebalance.delay.ms=0
                    log.cleaner.dedupe.buffer.size=2097152
                    """.formatted(tls, readable, plain, d.getLocalPort(), LOGIN));
        }
        String jars = JvmTarget.parse("kafka").jars(CacheDirectory.find(), ClusterProgress.silent()).stream()
                .map(Path::toString)
                .collect(Collectors.joining(":"));
        List<String> java =
                List.of(bin + "java", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", jars);
        assertEquals(
                0,
                start(
                                java,
                                "kafka.tools.StorageTool format -c server.properties -t "
                                        + KafkaConfiguration.id("running"))
                        .waitFor());
        kafka = start(java, "kafka.Kafka server.properties");
        owner = Admin.create(Map.of("bootstrap.servers", plain, "default.api.timeout.ms", 180_000));
        owner.createTopics(List.of(new NewTopic("precious", 1, (short) 1)))
                .all()
                .get();
    }

    private static Process start(List<String> program, String arguments) throws IOException {
        return new ProcessBuilder(Stream.concat(program.stream(), Stream.of(arguments.split(" ")))
                        .toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("kafka.log").toFile())
                .start();
    }

    @AfterAll
    static void endKafka() throws InterruptedException {
        kafka.destroyForcibly().waitFor();
        owner.close(Duration.ZERO);
    }

    private static Ended run(int port, String password, String rest) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("s.yaml"), """
                name: s
                target:
                  bootstrap: localhost:%d
                  client: {security.protocol: %s, sasl.mechanism: PLAIN, sasl.jaas.config: '%s username="tester" password="%s";',
                    ssl.truststore.location: keys.p12, ssl.truststore.password: for-the-test}
                time-limit: 14s
                min-acknowledged: 20
                %s
                """.formatted(
                        port, port == tls ? "SASL_SSL" : "SASL_PLAINTEXT", LOGIN, password, rest));
        return SunderProcess.run(
                folder,
                Duration.ofMinutes(4),
                "run",
                "s.yaml",
                "--trust",
                "--verbose",
                "--adapt",
                "--producers=1",
                SunderProcess.LIGHT);
    }

    @Test
    void aTopicWithAnotherNumberOfPartitionsIsTheUsersErrorAndHasAWayOut() throws Exception {
        Ended ended = run(tls, "sesame", "topics: [{name: precious, partitions: 3, existing: true}]");

        assertEquals(ExitCode.USAGE, ended.exitCode(), ended.output());
        assertThat(ended.output()).contains("write 'topics: [{name: precious, partitions: 1}]'");
    }

    @Test
    void overTlsInjectsByCommandIgnoresOldRecordsAndDeletesOnlyItsOwnTopic() throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", plain), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("precious", "would be a phantom"))
                    .get();
        }
        Ended ended = run(tls, "sesame", """
                topics: [{name: precious, existing: true}, {name: own}]
                faults:
                  - {when: {acked: 10}, for: 1s, node: controller, effects: [pause], run: "kill -STOP %1$d", heal: "kill -CONT %1$d",
                     witness: "grep -q stopped /proc/%1$d/status && echo id $SUNDER_BROKER_ID"}
                  - {at: 0s, run: "touch injected", heal: "true", witness: "true", optional: true}
                """.formatted(kafka.pid()));

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertThat(ended.output()).contains("broker-1 (id 7), existing; 0 links", "succeeded after it: id 7");
        SavedVerdict verdict = SavedVerdict.latest(folder.resolve("store"));
        assertThat(verdict.witnessedFaults()).containsOnly("f1");
        assertThat(verdict.succeeded("replica-read")).isPositive();
        assertThat(folder.resolve("injected")).doesNotExist();
        await().untilAsserted(() ->
                assertEquals(Set.of("precious"), owner.listTopics().names().get()));
        assertEquals(1, start(List.of("grep"), "-rq sesame store").waitFor(), "the password is in the run's folder");
    }

    /**
     * Clients do not send these requests on the bootstrap connection, so the faults work only if addresses are
     * rewritten.
     */
    @Test
    void withoutTlsClientsAreRoutedThroughLinks() throws Exception {
        Ended ended = run(readable, "sesame", """
                workload: {name: group, consumers: 1}
                faults:
                  - {when: {acked: 10}, close: {from: client, to: 1, api: Produce, message: response}}
                  - {at: 0s, delay: {from: client, to: coordinator(sunder), api: OffsetCommit, message: request, count: all, latency: 10ms}}
                """);

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertThat(SavedVerdict.latest(folder.resolve("store")).witnessedFaults())
                .containsOnly("f1", "f2");
    }

    @Test
    void anInjectionThatOutlastsTheShutdownTimeoutIsHealed() throws Exception {
        Ended ended = run(readable, "sesame", """
                topics: [{name: interrupted}]
                faults: [{at: 0s, run: "touch slow; kill -INT $PPID; sleep 15", heal: "rm slow", witness: "test -e slow"}]
                """);

        assertEquals(ExitCode.UNKNOWN, ended.exitCode(), ended.output());
        assertThat(ended.output()).contains("still healing");
        assertThat(folder.resolve("slow")).doesNotExist();
        await().untilAsserted(() -> assertThat(owner.listTopics().names().get()).doesNotContain("interrupted"));
    }

    @Test
    void anExistingTopicIsNeitherUsedNorDeleted() throws Exception {
        assertThat(run(tls, "sesame", "topics: [{name: precious}]").output())
                .contains("has the topic precious already");
        assertThat(owner.listTopics().names().get()).contains("precious");
    }

    @Test
    void explainsAuthenticationAndConnectionFailures() throws Exception {
        assertThat(run(tls, "wrong", "").output()).contains("with SASL_SSL failed", "Invalid username or password");
        assertThatThrownBy(() -> new BootstrapTarget("localhost:" + readable)
                        .brokers(Map.of(
                                "security.protocol",
                                "SASL_PLAINTEXT",
                                "sasl.jaas.config",
                                LOGIN + "password=open sesame;")))
                .hasMessageContaining("sasl.jaas.config is invalid")
                .satisfies(error -> assertThat(Utils.stackTrace(error)).doesNotContain("sesame"));
        assertThatThrownBy(() -> new BootstrapTarget("localhost:1,localhost:" + tls).brokers(Map.of()))
                .hasMessageContainingAll(
                        "speaks PLAINTEXT was expected", "localhost:1: Connection refused", "security.protocol");
    }
}
