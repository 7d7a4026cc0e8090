package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.run.plan.RequestComparison;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.FromFiles;
import io.sunder.harness.scenario.Matrix;
import io.sunder.harness.scenario.MatrixAxis;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a scenario's {@code from}, and {@code --from}. */
class FromFilesTest {
    private static final String FROM = "from: [kafka.yaml, producer.properties]\n";

    private static final String CLUSTER = """
            apiVersion: kafka.strimzi.io/v1
            kind: Kafka
            metadata: {name: shop}
            spec:
              kafka:
                version: 4.4.0
                config: {default.replication.factor: 3, min.insync.replicas: 2, replica.lag.time.max.ms: 20000}
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaNodePool
            metadata: {name: nodes}
            spec: {replicas: 3, roles: [controller, broker], storage: {type: persistent-claim}}
            """;

    @TempDir
    Path directory;

    @BeforeEach
    void writeFiles() throws IOException {
        write("kafka.yaml", CLUSTER);
        addTopic("payments", "{replicas: 3}");
        write("producer.properties", "acks=1\nlinger.ms=7\nssl.key.password=hunter2-of-the-shop\n");
    }

    @Test
    void aScenarioTakesTheClusterTheTopicsAndTheClients() throws IOException {
        Scenario scenario = compile(FROM + "workload: {rate: 20}");

        assertThat(scenario.cluster().defaults()).isEqualTo(Defaults.KAFKA);
        assertThat(scenario.cluster().controllers()).isEqualTo(3);
        assertThat(scenario.cluster().properties()).containsEntry("min.insync.replicas", "2");
        assertThat(scenario.partitions()).containsExactly("payments-0");
        assertThat(scenario.workload().get(Workload.PRODUCER)).isEqualTo(Map.of("acks", "1", "linger.ms", "7"));
        assertThat(scenario.workload().get(Workload.RATE)).isEqualTo(20);
        assertThat(obstacles(scenario)).isEmpty();
        assertThat(Privileges.of(scenario)).isEmpty();
    }

    @Test
    void aScenarioAmongTheFilesIsRefused() throws IOException {
        write("mine.yaml", "workload: {producer: {acks: 1}}\nfaults: [{kill: 1, restart-after: 1s}]\n");

        assertThatThrownBy(() -> compile("from: [kafka.yaml, mine.yaml]"))
                .hasMessageContaining("name it before --from");
    }

    @Test
    void theWeakestProducerOfAScenarioCounts() throws IOException {
        write("mine.yaml", "name: mine\nworkload: {producers: 2, producer-acks: [all, 1]}\n");

        assertThat(compile("from: mine.yaml").workload().get(Workload.PRODUCER)).containsEntry("acks", "1");
    }

    @ParameterizedTest
    @CsvSource({
        "min.insync.replicas=2, min.insync.replicas=2, 0",
        "min.insync.replicas=2, '', 1",
        "'', unclean.leader.election.enable=true, 1"
    })
    void aWeakSettingOfOnlySomeNodesCannotPass(String ofOthers, String ofLast, int obstacles) throws IOException {
        for (int id = 1; id <= 3; id++) {
            write(id + ".properties", """
                    node.id=%d
                    process.roles=broker,controller
                    controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093
                    default.replication.factor=3
                    %s
                    """.formatted(id, id < 3 ? ofOthers : ofLast));
        }

        assertThat(obstacles(compile("from: [1.properties, 2.properties, 3.properties]")))
                .hasSize(obstacles)
                .allMatch(reason -> reason.toString().contains("differ in"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            min.insync.replicas@2: 3 |
            min.insync.replicas@2: 1 | brokers differ in min.insync
            unclean.leader.election.enable@102: true | controllers differ in unclean
            unclean.leader.election.enable@2: true, process.roles: 'broker,controller' | controllers differ in unclean
            log.retention.ms@3: 1000, log.retention.ms: -1 | short log.retention.ms
            log.retention.ms@3: -1, log.retention.ms: 1000 | short log.retention.ms
            """)
    void aWeakSettingOfOneNodeOfAScenarioCannotPass(String properties, @Nullable String reason) throws IOException {
        write("mine.yaml", """
                name: mine
                controllers: 3
                topics: [{name: orders, partitions: 1, replication-factor: 3}]
                properties: {min.insync.replicas: 2, %s}
                """.formatted(properties));

        assertThat(obstacles(compile("from: mine.yaml")))
                .hasSize(reason == null ? 0 : 1)
                .allMatch(obstacle -> obstacle.toString().contains(String.valueOf(reason)));
    }

    @Test
    void eachJobReadsTheFilesOnce() throws IOException {
        Overrides job = option();
        Scenario before = job.parse("a", "name: a");
        write("producer.properties", "acks=0\n");

        assertThat(job.parse("a", "name: a")).isEqualTo(before);
        assertThat(option().parse("a", "from: missing").workload().get(Workload.PRODUCER))
                .containsEntry("acks", "0");
    }

    @Test
    void aSavedScenarioNeedsNoOtherFileAndHasNoSecret() throws IOException {
        Scenario scenario = compile(FROM + "workload: {producer: {acks: all}}");
        Files.delete(directory.resolve("kafka.yaml"));

        for (String saved : List.of(ScenarioWriter.file(scenario), ScenarioWriter.text(scenario))) {
            assertThat(saved).doesNotContain("hunter2");
            assertThat(ScenarioFile.parse("saved", saved)).isEqualTo(scenario);
            assertThat(obstacles(ScenarioFile.parse("saved", saved))).hasSize(1);
        }
        assertThat(ScenarioWriter.fileBeforeEdits(scenario)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "workload: {producer: {acks: all}}",
                "workload: {producer-acks: [all]}",
                "workload: {producer: {retries: 0}}",
                "target: kafka:4.3.1",
                "properties: {min.insync.replicas: 3}",
                "properties: {min.insync.replicas@1: 3}",
                "properties: {log.flush.interval.messages: 1}",
                "features: {eligible.leader.replicas.version: 0}",
                "topics: [{name: orders, config: {min.insync.replicas: 3}}]",
                "topics: [{name: orders, config: {unclean.leader.election.enable: true}}]",
                "topics: [{name: payments, replication-factor: 2}]",
                "topics: [{name: payments, replicas: [[1, 2]]}]"
            })
    void aScenarioThatHidesADecidingSettingCannotPass(String keys) throws IOException {
        assertThat(obstacles(compile(FROM + keys + "\nunchecked-settings: ['*']")))
                .singleElement()
                .asString()
                .contains("of the scenario hides");
    }

    @Test
    void otherKeysWinAndAreNamed() throws IOException {
        Scenario scenario = compile(FROM + """
                properties: {replica.lag.time.max.ms: 5000, min.insync.replicas: 2, num.replica.fetchers: 2}
                workload: {producer: {acks: 1}}
                """);

        assertThat(scenario.cluster().properties()).containsEntry("replica.lag.time.max.ms", "5000");
        assertThat(scenario.takenFrom().orElseThrow().replaced())
                .singleElement()
                .asString()
                .contains("=5000", "=20000", "kafka.yaml:7");
        assertThat(obstacles(scenario)).isEmpty();
    }

    @Test
    void theFilesChooseTheReleaseUnlessAnOptionDoes() throws IOException {
        write("kafka.yaml", CLUSTER.replace("4.4.0", "3.9.1"));
        Scenario ofOption = option().target("--target", "kafka").parse("a", "target: kafka");

        assertThat(compile(FROM + "target: kafka").target().expectedVersion()).contains("3.9.1");
        assertThat(ofOption.target().expectedVersion()).contains(ApacheKafka.DEFAULT_VERSION);
        assertThat(ofOption.takenFrom().orElseThrow().replaced())
                .singleElement()
                .asString()
                .contains("kafka.yaml:6");
        assertThat(obstacles(ofOption)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4.1.0 | topics: [{name: orders, config: {min.insync.replicas: 2}}] | 1
            4.1.0 | properties: {min.insync.replicas: 2}                       | 1
            4.0.0 | properties: {min.insync.replicas: 2}                       | 0
            4.1.0 | properties: {unclean.leader.election.enable: true}         | 0
            """)
    void aScenarioCanHideTheDefaultOfTheNodesThatDoNotStateASetting(String release, String keys, int hidden)
            throws IOException {
        write(
                "broker.properties",
                "process.roles=broker\nnode.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2");
        write("controller.properties", "process.roles=controller\nnode.id=101\nunclean.leader.election.enable=true");
        Scenario scenario = compile(
                "from: [broker.properties, controller.properties]\ntarget: kafka:%s\n%s".formatted(release, keys));

        assertThat(scenario.takenFrom().orElseThrow().untested())
                .hasSize(hidden)
                .allMatch(reason -> reason.contains("min.insync.replicas=1, which controller-101 has"));
    }

    @Test
    void aMatrixOrAnOptionMayVaryADecidingSetting() throws IOException {
        String text = FROM + """
                matrix: {isr: [1, 3]}
                properties: {min.insync.replicas: matrix(isr)}
                workload: {producer: {acks: all}}
                """;
        Overrides option = Overrides.NONE.properties("--property", Map.of("unclean.leader.election.enable", "true"));

        assertThat(Matrix.cells(write("a.yaml", text), text, List.of(MatrixAxis.parse("workload.producer.acks=0,all"))))
                .hasSize(4)
                .map(cell -> cell.compile(option))
                .allSatisfy(cell -> {
                    assertThat(obstacles(cell)).isEmpty();
                    assertThat(cell.takenFrom().orElseThrow().replaced()).hasSize(3);
                });
    }

    @Test
    void anOptionThatATopicOfTheFilesShadowsCannotPass() throws IOException {
        write("kafka.yaml", CLUSTER);
        addTopic("payments", "{replicas: 3, config: {min.insync.replicas: 3}}");
        Overrides lowered = option().properties("--property", Map.of("min.insync.replicas", "1"));

        assertThat(obstacles(compile(FROM))).isEmpty();
        assertThat(obstacles(lowered.parse("a", "name: a"))).hasSize(1);
    }

    @Test
    void whatAnAssessmentCallsUntestedCannotPass() throws IOException {
        addTopic("events", "{replicas: 3, config: {retention.ms: 60000}}");
        assertThat(obstacles(compile(FROM))).singleElement().asString().contains("retention.ms");

        write("kafka.yaml", CLUSTER.replace("persistent-claim", "ephemeral"));
        assertThat(obstacles(compile(FROM))).singleElement().asString().contains("ephemeral");

        write("kafka.yaml", CLUSTER.replace("[controller, broker]", "[broker]") + """
                ---
                apiVersion: kafka.strimzi.io/v1
                kind: KafkaNodePool
                metadata: {name: quorum}
                spec: {replicas: 3, roles: [controller], storage: {type: ephemeral}}
                """);
        assertThat(obstacles(compile(FROM))).singleElement().asString().contains("controllers' ephemeral");
        assertThat(Suite.named("standard")
                        .scenarios(List.of(directory.resolve("kafka.yaml")), ScenarioDocument::compile)
                        .untested())
                .singleElement()
                .asString()
                .contains("controllers' ephemeral");
    }

    @Test
    void aFaultOnTheScenariosTopicReachesEachKindOfTheFiles() throws IOException {
        addTopic("audit", "{replicas: 2, config: {min.insync.replicas: 1}}");
        Scenario scenario = compile(FROM + "topics: [{name: orders, replicas: [[3, 1, 2]]}]");

        assertThat(scenario.topics())
                .extracting(TopicSpec::name, TopicSpec::replicas, TopicSpec::config)
                .containsExactly(
                        tuple("orders", List.of(List.of(3, 1, 2)), Map.of()),
                        tuple("audit", List.of(List.of(3, 1)), Map.of("min.insync.replicas", "1")));
        assertThat(obstacles(scenario)).isEmpty();
    }

    @Test
    void aTopicThatTheFaultsMentionHasItsOwnSettings() throws IOException {
        addTopic("audit", "{replicas: 2}");
        addTopic("refunds", "{replicas: 2, config: {segment.ms: 86400000}}");
        Scenario scenario = compile(FROM + "faults: [{kill: [leader(refunds-1), leader(orders-0)], for: 1s}]");

        assertThat(scenario.topics())
                .extracting(TopicSpec::name, TopicSpec::partitions, TopicSpec::replicationFactor)
                .containsExactly(tuple("orders", 1, 3), tuple("refunds", 2, 2), tuple("audit", 1, 2));
        assertThat(scenario.topics().get(1).config()).containsKey("segment.ms");
    }

    @Test
    void furtherNodesRepeatTheSettingsAndMissingOnesHideTheirs() throws IOException {
        write("base.yaml", """
                name: base
                controllers: 3
                properties: {process.roles: "broker,controller", num.replica.fetchers@1: 2, log.flush.interval.messages@3: 1}
                topics: [{name: orders, replication-factor: 2}]
                """);

        assertThat(compile("from: base.yaml\nbrokers: 4\ncontrollers: 1")
                        .cluster()
                        .properties())
                .containsOnlyKeys(
                        "num.replica.fetchers@1",
                        "num.replica.fetchers@4",
                        "num.replica.fetchers@101",
                        "log.flush.interval.messages@3");
        assertThat(obstacles(compile("from: base.yaml\nbrokers: 2\ncontrollers: 1")))
                .hasSize(1);
    }

    @Test
    void onlyAGroupTakesTheSettingsOfItsPosition() throws IOException {
        write("consumer.properties", "group.id=shop\nfetch.min.bytes=2\n");
        String from = "from: [kafka.yaml, consumer.properties]\n";

        assertThat(compile(from).workload().get(Workload.CONSUMER)).containsOnlyKeys("fetch.min.bytes");
        assertThat(compile(from + "workload: {name: group}").workload().get(Workload.CONSUMER))
                .containsEntry("enable.auto.commit", "true");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from: missing.yaml",
                "from: a.yaml\nname: itself",
                "from: []",
                "from: {file: kafka.yaml}",
                FROM + "target: bootstrap:127.0.0.1:1",
                FROM + "brokers: 2",
                FROM + "topics: [payments]",
                FROM + "topics: []",
                FROM + "workload: log"
            })
    void unusableInputIsRefused(String text) {
        assertThatThrownBy(() -> compile(text)).isInstanceOf(ScenarioException.class);
    }

    private Overrides option() {
        return Overrides.NONE.from(
                new FromFiles(List.of(directory.resolve("kafka.yaml"), directory.resolve("producer.properties"))));
    }

    private Scenario compile(String text) throws IOException {
        return Overrides.NONE.parse(write("a.yaml", text), text);
    }

    /** Returns why no run of a scenario can pass. */
    private List<String> obstacles(Scenario scenario) {
        return RequestComparison.beforeStart(
                new RunSettings(scenario, directory, new LinkEngine.Auto(), RunSettings.DEFAULT_READY_TIMEOUT));
    }

    private void addTopic(String name, String spec) throws IOException {
        Files.writeString(
                directory.resolve("kafka.yaml"),
                "---\n{apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: %s}, spec: %s}\n"
                        .formatted(name, spec),
                StandardOpenOption.APPEND);
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }
}
