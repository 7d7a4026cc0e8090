package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.MavenClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs Kafka with the logging library and the timeouts of Apache's distribution, instead of Sunder's. */
@Tag("nodes")
class KafkaAsDistributedIT {
    private static final String OLD_VERSION = "3.9.1";

    @TempDir
    Path folder;

    private Ended run(String scenario, String target) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("test.yaml"), scenario);
        return SunderProcess.run(
                folder,
                Duration.ofMinutes(10),
                "run",
                "test.yaml",
                "--target=" + target,
                "--store=store",
                "--ready-timeout=4m",
                SunderProcess.LIGHT);
    }

    private JsonNode verdict() {
        return JsonMapper.shared().readTree(folder.resolve("store/latest/verdict.json"));
    }

    /** Lays out Kafka 3.9 with reload4j, which its tools depend on, and without Log4j 2. */
    private Path homeWithReload4j() throws IOException {
        Path libs = Files.createDirectories(folder.resolve("kafka/libs"));
        ClusterProgress progress = ClusterProgress.silent();
        List<Path> jars = Stream.concat(
                        new ApacheKafka.Release(OLD_VERSION)
                                .jars(CacheDirectory.find(), progress).stream()
                                        .filter(jar ->
                                                !jar.getFileName().toString().startsWith("log4j-")),
                        new MavenClassPath(OLD_VERSION, progress)
                                .resolve(List.of("org.apache.kafka:kafka-tools:" + OLD_VERSION)).stream()
                                        .filter(jar ->
                                                jar.getFileName().toString().contains("reload4j")))
                .toList();
        for (Path jar : jars) {
            Files.copy(jar, libs.resolve(jar.getFileName()));
        }
        return libs.getParent();
    }

    @Test
    void aBrokerWithReload4jLogsItsVersionAndItsElections() throws IOException, InterruptedException {
        Ended run = run("""
                name: reload4j
                brokers: 1
                properties: {zookeeper.session.timeout.ms: 7000, broker.session.timeout.ms: 9000}
                topics: [{name: orders, replication-factor: 1}]
                time-limit: 8s
                min-acknowledged: 1
                """, "kafka-home:" + homeWithReload4j());

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(verdict().path("warnings").values())
                .singleElement()
                .asString()
                .contains("to test the producer and the consumer of this build");
        assertThat(verdict().at("/tested/broker/version").asString()).isEqualTo(OLD_VERSION);
        assertThat(verdict()
                        .at("/tested/settings/broker/zookeeper.session.timeout.ms/default")
                        .asString())
                .isEqualTo("18000");
        assertThat(folder.resolve("store/latest/log-lines.jsonl")).content().contains("starts at leader epoch 0");
    }

    @Test
    void withKafkasTimeoutsAKilledLeaderCostsAWholeSession() throws IOException, InterruptedException {
        Ended run = run("""
                name: kafka-defaults
                defaults: kafka
                time-limit: 3m
                after-last-heal: 3s
                faults: [{when: {acked: 100}, kill: leader(orders-0), restart-after: 15s}]
                """, "kafka");

        assertThat(run.exitCode()).as(run.output()).isZero();
        // The session of 9 s starts at the last heartbeat, up to 2 s before the kill.
        assertThat(verdict().at("/availability/orders-0/longest-ms").asLong()).isGreaterThan(6_500);
        assertThat(verdict().at("/tested/settings").toString()).doesNotContain(".ms\"");
    }
}
