package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.run.plan.RunProvenance.RunningNodes;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Provenance.ChangedSetting;
import io.sunder.histories.history.ProvenanceJson;
import io.sunder.workloads.adapter.AdapterHello;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class RunProvenanceTest {
    static RunSettings settings(String yaml) {
        String text = "name: s\n" + yaml;
        return ScheduleFile.replaySettings(Map.of(), ScenarioFile.parse("s.yaml", text), Path.of("store"));
    }

    static Provenance provenance(String yaml) {
        return RunProvenance.of(settings(yaml), RunningNodes.UNKNOWN, Optional.empty());
    }

    static List<String> changed(Provenance provenance) {
        return provenance.settings().stream().map(ChangedSetting::describe).toList();
    }

    @Test
    void namesVersionsDefectsAndRequirements() {
        assertThat(provenance("").describe()).startsWith("broker kafka 4.4.0; client kafka-clients 4.4.0; Sunder ");
        assertThat(provenance("""
                        target: target-broker
                        properties: {sunder.defect: "KIP-101, KIP-279"}
                        contract: {acks: all}
                        workload: {client: "java:3.9.1"}
                        """).describe())
                .contains("; planted defects KIP-101, KIP-279; client kafka-clients 3.9.1; requires acks=all;");
    }

    @Test
    void aKafkaWithoutMutantsHasNoPlantedDefect(@TempDir Path home) throws IOException {
        String property = "properties: {sunder.defect: some-mutant}\n";
        assertThat(provenance(property).defects()).isEmpty();

        Path jar = Files.createDirectory(home.resolve("libs")).resolve("kafka_2.13-4.4.0.jar");
        for (String entry : List.of("kafka/Kafka.class", "io/sunder/Switch.class")) {
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
                zip.putNextEntry(new ZipEntry(entry));
            }
            assertThat(provenance(property + "target: kafka-home:" + home).defects())
                    .hasSize(entry.startsWith("io/") ? 1 : 0);
        }
    }

    @Test
    void listsOnlyTheSettingsThatDifferFromKafkas() {
        Provenance provenance = provenance("""
                properties: {broker.session.timeout.ms: 9000, replica.lag.time.max.ms@2: 30000, log.roll.hours: 1}
                topics: [{name: a, config: {min.insync.replicas: 2, segment.ms: 7}}, {name: b, config: {min.insync.replicas: 2}}]
                workload: {name: txn, producer: {request.timeout.ms: 30000}}
                """);

        assertThat(changed(provenance))
                .contains(
                        "broker replica.lag.time.max.ms=1000 (Kafka: 30000)",
                        "broker replica.lag.time.max.ms@2=30000 (Kafka: 30000)",
                        "broker log.roll.hours=1 (Kafka: 168)",
                        "topic min.insync.replicas=2 (Kafka: 1)",
                        "topic segment.ms@a=7 (Kafka: 604800000)",
                        "producer max.block.ms=3000 (Kafka: 60000)",
                        "transactional-producer delivery.timeout.ms=8000 (Kafka: 120000)",
                        "consumer request.timeout.ms=2000 (Kafka: 30000)")
                .noneMatch(line -> line.contains("broker.session.timeout.ms"))
                .noneMatch(line -> line.startsWith("producer request.timeout.ms"));
        assertThat(provenance.settings())
                .filteredOn(setting -> setting.scope().equals("broker") && setting.inScenario())
                .extracting(ChangedSetting::name)
                .containsExactly("log.roll.hours", "replica.lag.time.max.ms@2");
    }

    @Test
    void aRunningBrokerReportsItsOwnVersionAndDefaults(@TempDir Path directory) throws IOException {
        NodeFiles files = new NodeFiles(directory);
        Files.writeString(files.log(), "INFO Kafka version: 4.5.0-SNAPSHOT (A)\nINFO Kafka commitId: 00ff (A)\n");
        KafkaDefinitions defaults = KafkaDefinitions.BROKER.with(Map.of("num.io.threads", Optional.of("2")));
        var nodes = new RunningNodes(files.logHead(), Optional.of("mine:1"), defaults, Map.of(), List.of());

        Provenance provenance = RunProvenance.of(settings(""), nodes, Optional.empty());

        assertThat(provenance.broker().describe()).isEqualTo("kafka 4.5.0-SNAPSHOT (image mine:1, commit 00ff)");
        assertThat(changed(provenance)).noneMatch(line -> line.contains("num.io.threads"));
    }

    @Test
    void anExistingClusterIsDescribedByTheConfigurationThatItReports() {
        var reported = Map.of("replica.lag.time.max.ms", "5", "num.io.threads", "8", "listeners", "A://b:1");
        var nodes = new RunningNodes("", Optional.empty(), KafkaDefinitions.BROKER, reported, List.of());

        Provenance provenance = RunProvenance.of(settings("target: bootstrap:b:1"), nodes, Optional.empty());

        assertThat(changed(provenance))
                .filteredOn(line -> line.startsWith("broker"))
                .containsExactly("broker replica.lag.time.max.ms=5 (Kafka: 30000)");
    }

    @Test
    void theJsonFormHidesSecretsAndIsReadBack() {
        RunSettings settings = settings("""
                about: A test.
                properties: {ssl.key.password@2: hunter2}
                workload: {client: "env ssl.key.password=hunter2 node a.js", consumer: {sasl.jaas.config: hunter2}}
                """);
        AdapterHello hello = new AdapterHello(Optional.of("kafkajs"), Optional.of("2.2.4"), true, Optional.empty());
        Provenance provenance = RunProvenance.of(settings, RunningNodes.UNKNOWN, Optional.of(hello));
        ObjectNode json = JsonNodeFactory.instance.objectNode();

        ProvenanceJson.put(json, provenance);

        assertThat(json.toString()).doesNotContain("hunter2").contains("ssl.key.password@2", "sasl.jaas.config");
        assertThat(provenance.client().describe()).startsWith("kafkajs 2.2.4 (env ");
        assertThat(provenance.builtInClient()).isFalse();
        assertThat(ProvenanceJson.read(json)).contains(provenance);
    }
}
