package io.sunder.extension.assess.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationFilesTest extends InputFixture {

    private static final String NODE = "process.roles=broker,controller\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1\n";

    private static final String KAFKA = """
            apiVersion: kafka.strimzi.io/v1
            kind: Kafka
            metadata: {name: shop}
            spec:
              kafka: {version: 4.1.0, metadataVersion: 3.9-IV0, rack: {topologyKey: zone}, config: {min.insync.replicas: 2}}
            """;

    private static String pool(String spec) {
        return "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\nspec: {" + spec + "}\n";
    }

    private static String topic(String name, String spec) {
        return "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: " + name + "}\nspec: {" + spec
                + "}\n";
    }

    private static String poolInZone(String zone, int replicas) {
        return pool("roles: [broker], replicas: " + replicas
                + ", template: {pod: {topologySpreadConstraints: [{topologyKey: zone}], affinity: {nodeAffinity: {"
                + "requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: ["
                + "{key: zone, operator: In, values: [" + zone + "]}]}]}}}}}");
    }

    @Test
    void aJobWithTheVariablesOfANodeIsNoNode() throws IOException {
        add("compose.yaml", """
                x-env: &env {KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: "broker,controller"}
                services:
                  format: {image: "apache/kafka:4.1.1", environment: *env, command: ./format.sh}
                  kafka:
                    image: apache/kafka:4.1.1
                    environment: *env
                    depends_on: {format: {condition: service_completed_successfully}}
                """);

        assertThat(read().scenario().cluster().brokers()).isEqualTo(1);
    }

    @Test
    void strimziPoolsGiveNodesZonesAndStorage() throws IOException {
        add("kafka.yaml", KAFKA + pool("roles: [controller], replicas: 3, storage: {type: ephemeral}"));
        add("pools.yaml", poolInZone("east", 10) + poolInZone("west", 2));

        Configuration read = read();

        assertThat(read.scenario().namedTarget().name()).isEqualTo("kafka:4.1.0");
        assertThat(read.scenario().cluster().features()).containsEntry("metadata.version", 21);
        assertThat(read.scenario().cluster().controllers()).isEqualTo(3);
        assertThat(Racks.of(read.scenario())).containsExactly("east", "west", "east", "west", "east", "east");
        assertThat(read.has(Configuration.Property.EPHEMERAL_BROKERS))
                .as("only the controllers' storage is")
                .isFalse();
        assertThat(read.has(Configuration.Property.EPHEMERAL_CONTROLLERS)).isTrue();
        assertThat(notes(read)).contains("6 of 12 brokers");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a, b    | 4 | a:1 b:1 witness:1 | a b a b     | a b witness
            a, b, c | 3 | a:3               | a b c       | a a a
            a, b, c | 9 | a:4 b:2 c:1       | a b c a b c | a b c a a
            a, b    | 2 | a:3 b:3           | a b         | a a a b b b
            a, b    | 2 | :3                | a b         | a b a
            """)
    void everyNodeHasItsZone(String zones, int brokers, String controllers, String ofBrokers, String ofControllers)
            throws IOException {
        add("kafka.yaml", KAFKA + poolInZone(zones, brokers));
        for (String pool : controllers.split(" ", -1)) {
            String[] parts = pool.split(":", 2);
            add(
                    "pool-" + parts[0],
                    poolInZone(parts[0], Integer.parseInt(parts[1]))
                            .replace("broker", "controller")
                            .replace("topologySpreadConstraints", "other"));
        }

        Configuration read = read();

        assertThat(zones(read)).isEqualTo(ofBrokers + " " + ofControllers);
        assertThat(read.zones()).containsKey(101);
        assertThat(String.join(" ", Racks.of(read.scenario()))).isEqualTo(ofBrokers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodeSelector: {topology.kubernetes.io/zone: a}                          | a a a
            topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone}] | zone-a zone-b zone-c
            topologySpreadConstraints: [{topologyKey: kubernetes.io/hostname}]      | ''
            """)
    void zonesWithoutRackAwarenessSetNoRack(String pod, String zones) throws IOException {
        add(
                "kafka.yaml",
                KAFKA.replace("rack: {topologyKey: zone}, ", "")
                        + pool("roles: [broker, controller], replicas: 3, template: {pod: {" + pod + "}}"));

        assertThat(zones(read())).isEqualTo(zones);
        assertThat(Racks.of(read().scenario())).containsOnly("");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                 |   | zone-a zone-a zone-a
            {}                                                 | 2 | zone-a zone-b zone-a
            {topologySpreadConstraints: [{topologyKey: zone}]} |   | zone-a zone-b zone-c
            """)
    void aRackDoesNotSpreadThePods(String pod, Integer stated, String zones) throws IOException {
        add("kafka.yaml", KAFKA + pool("roles: [broker, controller], replicas: 3, template: {pod: " + pod + "}"));

        Configuration read = ConfigurationFiles.read(
                files, Optional.empty(), new ClusterSize(Optional.empty(), Optional.ofNullable(stated)));

        assertThat(zones(read)).isEqualTo(zones);
        assertThat(untested(read).stream().anyMatch(note -> note.contains("nothing enforces")))
                .isEqualTo(!zones.contains("zone-b"));
    }

    @Test
    void whatStrimziForbidsIsNotTested() throws IOException {
        String config = "broker.rack: east, controller.quorum.append.linger.ms: 9, broker.session.timeout.ms: 7000";
        add(
                "kafka.yaml",
                KAFKA.replace("rack: {topologyKey: zone}, config: {", "config: {" + config + ", ")
                        + pool("roles: [broker, controller], replicas: 3"));

        assertThat(read().scenario().cluster().properties())
                .containsKey("broker.session.timeout.ms")
                .doesNotContainKeys("broker.rack", "controller.quorum.append.linger.ms");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
            ''                                             | retention.ms: 60000                          | 1
            ''                                             | retention.bytes: 1000000                     | 1
            log.retention.minutes: 10                      | ''                                           | 1
            log.retention.hours: 1, log.retention.ms: -1   | ''                                           | 0
            log.retention.hours: 2                         | retention.bytes: 1073741824                  | 0
            ''                                             | retention.ms: 60000, cleanup.policy: compact | 0
            """)
    void aShortRetentionOfAnyTopicIsUntested(String ofBrokers, String ofTopic, int notes) throws IOException {
        add(
                "kafka.yaml",
                KAFKA.replace("min.insync.replicas: 2", ofBrokers).replace("rack: {topologyKey: zone}, ", "")
                        + pool("roles: [broker, controller], replicas: 3")
                        + topic("a", "replicas: 3, config: {retention.ms: -1}")
                        + topic("b", "replicas: 3, config: {" + ofTopic + "}"));

        assertThat(untested(read())).hasSize(notes);
    }

    @ParameterizedTest
    @CsvSource({
        "min.insync.replica=2, 1",
        "kafka.min.insync.replicas=2, 1",
        "acks=all, 1",
        "confluent.license.topic.replication.factor=1, 0",
        "num.netwrk.threads=3, 0"
    })
    void anUnknownSettingCountsOnlyIfItWasMeantToDecideAGuarantee(String setting, int notes) throws IOException {
        add("server.properties", NODE + setting);

        assertThat(untested(read())).hasSize(notes);
    }

    @Test
    void aConsumerThatCommitsAutomaticallyIsKeptBesideTheWeakest() throws IOException {
        add("server.properties", NODE);
        add("a.properties", "auto.offset.reset=latest\nenable.auto.commit=false");
        add("b.properties", "auto.offset.reset=earliest\ngroup.protocol=consumer");
        add("c.properties", "auto.offset.reset=earliest\nmax.poll.records=5");

        Configuration read = read();

        assertThat(read.scenario().workload().get(Workload.CONSUMER)).containsEntry("enable.auto.commit", "false");
        assertThat(read.autoCommitting().orElseThrow())
                .containsEntry("enable.auto.commit", "true")
                .containsEntry("group.protocol", "consumer");
    }

    @Test
    void theLimitsOnFollowersGoWithTheFaultsOfAScenario() throws IOException {
        add("a.yaml", "name: a\ntopics: [{name: t}]\nnodes: {slow: follower(t-0)}\nmax-out-of-isr: {slow: 0s}");

        Configuration read = ConfigurationFiles.read(files, Optional.empty());

        assertThat(read.scenario().limits().followers()).isEmpty();
        assertThat(read.notes()).anyMatch(note -> note.text().contains("limits on followers"));
    }

    @Test
    void aScenarioHasTheZonesOfItsRacks() throws IOException {
        add("a.yaml", "name: a\nbrokers: 2\ncontrollers: 3\nracks: [a, b]\ntopics: [{name: t, replication-factor: 2}]");

        assertThat(ConfigurationFiles.read(files, Optional.empty()).zones())
                .isEqualTo(Map.of(1, "a", 2, "b", 101, "a", 102, "b", 103, "a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "process.roles=broker"})
    void theControllersOfAManagedClusterHaveTheSettingsOfItsBrokers(String roles) throws IOException {
        add("broker.properties", "default.replication.factor=3\nmin.insync.replicas=2\n" + roles);

        Configuration read =
                ConfigurationFiles.read(files, Optional.empty(), new ClusterSize(Optional.of(4), Optional.of(2)));

        assertThat(zones(read)).isEqualTo("zone-a zone-b zone-a zone-b zone-a zone-b zone-a");
        assertThat(Racks.of(read.scenario())).containsExactly("zone-a", "zone-b", "zone-a", "zone-b");
        assertThat(read.scenario().cluster().properties()).containsEntry("min.insync.replicas", "2");
        assertThat(read.scenario().topics().get(0).replicationFactor()).isEqualTo(3);
        assertThat(read().scenario().cluster().brokers()).isEqualTo(3);
        assertThat(read().zones()).isEmpty();
    }

    @Test
    void theRackOfOneBrokerIsNotThatOfItsCopies() throws IOException {
        add("broker.properties", "process.roles=broker\nbroker.rack=east");

        assertThat(Racks.of(read().scenario())).doesNotHaveDuplicates().hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void tieredStorageIsUntested(boolean enabled, int notes) throws IOException {
        add("server.properties", NODE + "remote.log.storage.system.enable=" + enabled);

        assertThat(untested(read())).hasSize(notes);
    }

    @Test
    void oneTopicIsTestedForEachKindOfReplication() throws IOException {
        add(
                "kafka.yaml",
                KAFKA
                        + pool(
                                "roles: [broker, controller], replicas: 3, storage: {type: jbod, volumes: [{type: ephemeral}]}")
                        + topic("a", "replicas: 3")
                        + topic("b", "replicas: 3, partitions: 50")
                        + topic("c", "replicas: 3, config: {min.insync.replicas: 1}")
                        + topic("d", ""));

        Configuration read = read();

        assertThat(read.scenario().topics())
                .extracting(TopicSpec::name, TopicSpec::replicationFactor)
                .containsExactly(tuple("a", 3), tuple("c", 3), tuple("d", 1));
        assertThat(read.has(Configuration.Property.EPHEMERAL_BROKERS)).isTrue();
        assertThat(notes(read)).contains("topics that are replicated like a: b");
    }

    @Test
    void aSettingOfTheBrokersDoesNotReachTheController() throws IOException {
        Files.writeString(directory.resolve(".env"), "MIN_ISR=2 # two copies\n");
        add("compose.yaml", """
                x-broker: &broker
                  image: confluentinc/cp-kafka:${TAG:-8.1.0}
                  environment: {KAFKA_PROCESS_ROLES: broker, KAFKA_MIN_INSYNC_REPLICAS: '${MIN_ISR}'}
                services:
                  controller:
                    image: confluentinc/cp-kafka:8.1.0
                    environment: [KAFKA_PROCESS_ROLES=controller, 'KAFKA_ADVERTISED_LISTENERS=${UNSET}']
                  one: *broker
                  two: {<<: *broker, hostname: two}
                  setup:
                    image: confluentinc/cp-kafka:8.1.0
                    command: kafka-topics --create --topic paid --replication-factor 2 --config flush.messages=1
                  ui: {image: kafbat/kafka-ui, environment: {KAFKA_CLUSTERS_0_NAME: local}}
                """);

        Scenario scenario = read().scenario();

        assertThat(scenario.namedTarget().name()).isEqualTo("kafka:4.1.2");
        assertThat(scenario.cluster().properties())
                .containsEntry("min.insync.replicas@1", "2")
                .containsEntry("min.insync.replicas@2", "2")
                .doesNotContainKeys("min.insync.replicas", "min.insync.replicas@101");
        assertThat(scenario.topics())
                .containsExactly(new TopicSpec("paid", 1, 2, List.of(), Map.of("flush.messages", "1")));
    }

    @Test
    void aScriptsTopicGetsTheControllersDefaultAndAnApplicationsAcksCount() throws IOException {
        add("compose.yaml", """
                x-broker: &broker {environment: {KAFKA_PROCESS_ROLES: broker, KAFKA_DEFAULT_REPLICATION_FACTOR: 2}}
                services:
                  controller: {environment: {KAFKA_PROCESS_ROLES: controller}}
                  one: *broker
                  two: *broker
                  setup: {command: '$$TOOL --create --topic ${TOPIC:-paid}'}
                  shop: {environment: {SPRING_KAFKA_PRODUCER_ACKS: 1}}
                """);

        Scenario scenario = read().scenario();

        assertThat(scenario.topics()).containsExactly(new TopicSpec("paid", 1, 1, List.of(), Map.of()));
        assertThat(scenario.workload().get(Workload.PRODUCER)).containsEntry("acks", "1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            environment: {Kafka__Producer__Acks: Leader}                          | 1
            environment: {ACKS: '1'}                                              | 1
            environment: {JAVA_OPTS: -Dspring.kafka.producer.acks=1}              | 1
            command: kafka-console-producer.sh --producer-property acks=0         | 0
            environment: {ACKS: all, RACKS: '1', OPTIONS: racks=1 acks=10}        | all
            """)
    void weakAcksOfAnApplicationAreFound(String service, String acks) throws IOException {
        add("compose.yaml", THREE_NODES + "  shop: {" + service + "}");

        assertThat(read().scenario().workload().get(Workload.PRODUCER).getOrDefault("acks", "all"))
                .isEqualTo(acks);
    }

    @Test
    void anAssignmentGivesTheReplicasAndACommentCreatesNoTopic() throws IOException {
        add("compose.yaml", THREE_NODES + """
                  setup:
                    command: |
                      # kafka-topics.sh --create --topic old --replication-factor 3
                      kafka-topics.sh --create --topic pay --replica-assignment 1,2,3
                """);

        assertThat(read().scenario().topics()).containsExactly(new TopicSpec("pay", 1, 1, List.of(), Map.of()));
    }

    @Test
    void anOverlayIsNotDropped() throws IOException {
        add("compose.yaml", THREE_NODES);
        add("compose.prod.yaml", "services: {one: {environment: {KAFKA_DEFAULT_REPLICATION_FACTOR: 1}}}");

        assertThatThrownBy(this::read).hasMessageContainingAll("compose.prod.yaml:1", "docker compose config");
    }

    @Test
    void bitnamiIgnoresAVariableWithoutItsPrefix() throws IOException {
        add("compose.yaml", """
                services:
                  kafka:
                    image: bitnamilegacy/kafka:3.9.0-debian-12-r1
                    environment: {KAFKA_CFG_PROCESS_ROLES: 'broker,controller', KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1}
                """);

        Configuration read = read();

        assertThat(read.scenario().namedTarget().name()).isEqualTo("kafka:3.9.0");
        assertThat(read.scenario().cluster().properties()).doesNotContainKey("log.flush.interval.messages");
        assertThat(untested(read)).hasSize(1);
        assertThat(notes(read)).anyMatch(note -> note.endsWith("KAFKA_CFG_: KAFKA_LOG_FLUSH_INTERVAL_MESSAGES"));
    }

    @Test
    void oneNodesFileStandsForItsQuorumAndClientsAreRecognizedByTheirSettings() throws IOException {
        add("node.conf", NODE + "default.replication.factor = \\\n  3\n");
        add("one.properties", "# fast\nacks=1\nrequest.timeout.ms=5000\n");
        add("two.properties", "max.poll.records=7\nrequest.timeout.ms=9000\n");

        Configuration read = read();

        assertThat(read.scenario().cluster().brokers()).isEqualTo(3);
        assertThat(read.scenario().topics().get(0).replicationFactor()).isEqualTo(3);
        assertThat(read.scenario().workload().get(Workload.PRODUCER))
                .isEqualTo(Map.of("acks", "1", "request.timeout.ms", "5000"));
        assertThat(read.scenario().workload().get(Workload.CONSUMER)).containsEntry("request.timeout.ms", "9000");
        assertThat(read.origins().get("acks")).endsWith("one.properties:2");
    }

    @Test
    void noSecretClassOrAddressIsKept() throws IOException {
        add("server.properties", NODE + """
                advertised.listeners=PLAINTEXT://CANARY:9092
                ssl.keystore.password=CANARY
                delegation.token.secret.key=CANARY
                listener.name.a.plain.sasl.jaas.config=Module required password="CANARY";
                replica.selector.class=com.example.CANARY
                group.consumer.assignors=com.example.CANARY
                metric.reporters=CANARY
                acme.api=CANARY
                CANARYbase64
                """);
        add(
                "producer.properties",
                "acks=all\nbootstrap.servers=CANARY:1\ninterceptor.classes=CANARY\npartitioner.class=a.CANARY\n");

        Configuration read = read();

        assertThat(read.toString()).doesNotContain("CANARY");
        assertThat(Privileges.of(read.scenario())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a.properties | broker.id=1\\nzookeeper.connect=z:2181 | a.properties:2: this cluster uses ZooKeeper
            a.properties | process.roles=broker,controller\\nmin.insync.replicas=${env:ISR} | a.properties:2: min.insync.replicas depends on a variable
            a.properties | process.roles=broker,controller\\nmin.insync.replicas=2 # safe | a.properties:2: min.insync.replicas has a value that Kafka would reject
            a.properties | process.roles=broker,controller\\ndefault.replication.factor=3 | a.properties:2: a replication factor of 3 needs as many brokers
            a.properties | linger.ms=5\\nacks=2 | a.properties:2: acks has a value
            a.properties | process.roles=broker,controller\\nlog.retention.hours=7d | a.properties:2: log.retention.hours has a value
            a.properties | acks=1 | the files describe no broker
            a.txt | hello | a.txt:1: unknown format
            a.yaml | controller: {replicaCount: 3}\\nextraConfig: min.insync.replicas=2 | run 'helm template NAME CHART --version VERSION -f
            a.yaml | kind: Kafka\\nreplicas: {{ .Values.replicas }} | a.yaml:2: this is a template of Helm
            a.yaml | apiVersion: kafka.strimzi.io/v1beta2\\nkind: Kafka\\nspec: {zookeeper: {replicas: 3}} | a.yaml:3: this cluster uses ZooKeeper
            a.yaml | services:\\n  k: {image: 'apache/kafka:${TAG}'} | a.yaml:2: the version depends on a variable
            a.yaml | services:\\n  k: {image: 'bitnami/kafka:3.1.2'} | a.yaml:2: Sunder cannot run Kafka 3.1.2
            a.yaml | services:\\n  k: {image: apache/kafka, volumes: ['./server.properties:/x']} | a.yaml:2: server.properties, named at
            a.yaml | services:\\n  k: {image: apache/kafka, env_file: kafka.env} | a.yaml:2: kafka.env, named at
            a.yaml | name: a\\nworkload: {name: log, client: ./evil} | runs no program
            """)
    void whatCannotBeTestedIsRefusedWithItsLine(String name, String text, String error) throws IOException {
        add(name, text.replace("\\n", "\n"));
        assertThatThrownBy(this::read).isInstanceOf(ScenarioException.class).hasMessageContaining(error);
    }
}
