package io.sunder.extension.assess.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.TopicSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeFileTest extends InputFixture {

    private static String node(String environment, String rest) {
        return "services:\n  k: {image: 'apache/kafka:4.1.0', environment: {KAFKA_PROCESS_ROLES: 'broker,controller', "
                + environment + "}, " + rest + "}\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volumes: [./conf/producer.properties:/app/p.properties]                        | acks=1 /
            volumes: [./conf:/app/conf]                                                    | acks=1 /
            volumes: [./more:/app/config]                                                  | retries=0 /
            volumes: [./app.env:/app/.env]                                                 | acks=0 /
            image: invoice-exporter, environment: [SPRING_KAFKA_PRODUCER_ACKS=0]           | acks=0 /
            image: kafka-exporter, environment: [KAFKA_PRODUCER_ACKS=0]                    | /
            volumes: [./application.yml:/a.yml]                                            | acks=0 /
            volumes: [./application.yml:/a.yml], environment: [SPRING_KAFKA_PRODUCER_ACKS=all] | acks=all /
            environment: [CONNECT_PRODUCER_ACKS=1, CONNECT_PRODUCER_LINGER_MS=9, RETRIES=0] | acks=1 linger.ms=9 /
            environment: [KAFKA_HOST=k, RETRIES=0, BATCH_SIZE=5, RABBIT_AUTO_ACKS=true]     | /
            """)
    void theClientOfAnApplicationIsFound(String service, String clients) throws IOException {
        write("conf/producer.properties", "bootstrap.servers=k1:9092\nacks=1");
        write("more/shop-kafka.properties", "retries=0");
        write("app.env", "KAFKA_ACKS=0");
        write("application.yml", "spring: {kafka: {producer: {acks: 0}}}");
        add("compose.yaml", THREE_NODES + "  shop: {" + service + "}");

        assertThat(clients(read())).isEqualTo(clients);
        assertThat(untested(read())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            environment: [KAFKA_TOPIC_REPLICATION_FACTOR=1]                        | replication.factor at
            environment: [KAFKA_TOPIC_REPLICATION_FACTOR=3, KAFKA_MIN_ISR=1]       |
            environment: [KAFKA_TOPICS_ORDER_HISTORY_REPLICAS=1]                   | replication.factor at
            env_file: kafka.env                                                    | kafka.env, named at
            environment: [KAFKA_HOST=k], volumes: [../config:/app/config]          | config, named at
            extends: {file: common.yaml, service: app}                             | the file that shop extends
            environment: [KAFKA_ACKS]                                              | acks at
            volumes: [./producer.properties:/producer.properties]                  | producer.properties, named at
            volumes: [./application.yml:/application.yml], env_file: .env          |
            command: /create-topics.sh                                             | create-topics.sh, named at
            command: kafka-topics --create --topic a --replication-factor $$N      | the topic at
            command: kafka-configs --alter --add-config min.insync.replicas=2      | min.insync.replicas, which
            command: kafka-configs --alter --add-config SCRAM-SHA-256=password     |
            command: 'kafka-console-producer # --producer-property retries=$$N'    |
            environment: [CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR=1, CONNECT_BOOTSTRAP_SERVERS=k] |
            environment: [SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR=1]   |
            command: rpk topic create orders -r 1                                  | a command of shop at
            command: python create_topics.py                                       | shop at
            image: acme/kafka-setup, environment: [BROKERS=one]                    | shop at
            image: acme/admin, environment: [TOPICS_TO_CREATE=orders]              | shop at
            image: acme/admin, volumes: [./topics.yaml:/topics.yaml]               | shop at
            image: acme/kafka-setup, command: kafka-acls --add                     |
            image: acme/database-setup                                             |
            image: acme/shop, environment: [KAFKA_TOPIC=a, ALLOW_AUTO_CREATE_TOPICS=false] |
            image: cassandra, environment: [REPLICATION_FACTOR=1]                  |
            """)
    void whatCanLoseDataIsTestedOrNamed(String service, String note) throws IOException {
        add("compose.yaml", THREE_NODES + "  shop: {" + service + "}");

        assertThat(untested(read())).hasSize(note == null ? 0 : 1).allMatch(text -> text.startsWith(note));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            echo default.replication.factor=3 >> server.properties             | 1
            export KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=true                   | 1
            echo compression.type=producer >> server.properties                | 0
            echo unclean.leader.election.enable=false >> server.properties     | 0
            sed -i 's/node.id=1/node.id=2/' server.properties # min.insync.replicas=2 | 0
            """)
    void aStartScriptThatChangesADecisiveSettingIsUntested(String script, int notes) throws IOException {
        write("start.sh", script);
        add("compose.yaml", node("A: b", "volumes: [./start.sh:/start.sh], command: /start.sh"));

        assertThat(untested(read())).hasSize(notes);
    }

    @Test
    void aMountedScriptCreatesTopicsWithItsVariables() throws IOException {
        write("scripts/init.sh", "N=${N:-2}\nkafka-topics --create --topic $TOPIC \\\n --replication-factor $N");
        add(
                "compose.yaml",
                THREE_NODES + "  init: {volumes: [./scripts:/s], command: /s/init.sh, environment: [TOPIC=paid]}");

        assertThat(read().scenario().topics()).containsExactly(new TopicSpec("paid", 1, 2, List.of(), Map.of()));
        assertThat(untested(read())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tmpfs: [/var/lib/kafka/data]                            | true
            volumes: [{type: tmpfs, target: /var/lib}]              | true
            tmpfs: /var/lib, volumes: [data:/var/lib/kafka/data]    | false
            tmpfs: [/tmp, /var/lib/kafka/dat]                       | false
            """)
    void dataOnTmpfsIsEphemeral(String mounts, boolean ephemeral) throws IOException {
        add("compose.yaml", node("KAFKA_LOG_DIRS: /var/lib/kafka/data", mounts));

        assertThat(read().has(Property.EPHEMERAL_BROKERS)).isEqualTo(ephemeral);
    }

    @Test
    void anImageUnderAnotherNameIsKnownByItsVariablesAndMounts() throws IOException {
        add("compose.yaml", """
                services:
                  a: {image: mirror/kafka, environment: &roles ['KAFKA_CFG_PROCESS_ROLES=broker,controller']}
                  b: {image: mirror/kafka, environment: *roles}
                  c:
                    image: mirror/jmx
                    environment: [KAFKA_PROCESS_ROLES=broker, 'KAFKA_CREATE_TOPICS=a:6:1:compact,b:1:2']
                    tmpfs: [/var/lib/kafka/data]
                    volumes: [./certs:/etc/kafka/secrets]
                """);

        Configuration read = read();

        assertThat(read.scenario().cluster().properties()).containsEntry("offsets.topic.replication.factor@1", "1");
        assertThat(read.scenario().topics())
                .extracting(TopicSpec::replicationFactor)
                .containsExactly(1, 2);
        assertThat(read.has(Property.EPHEMERAL_BROKERS)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"'', paid auto-created", "', KAFKA_AUTO_CREATE_TOPICS_ENABLE: false', paid"})
    void aWeakDefaultOfTheBrokersIsTestedBesideASoundTopic(String more, String topics) throws IOException {
        add(
                "compose.yaml",
                THREE_NODES.replace("FACTOR: 3", "FACTOR: 1" + more)
                        + "  init: {command: kafka-topics --create --topic paid --replication-factor 3}");

        assertThat(read().scenario().topics()).extracting(TopicSpec::name).containsExactly(topics.split(" "));
    }

    @Test
    void aFileOutsideTheFolderIsNotRead() throws IOException {
        write("producer.properties", "acks=1");
        add(
                "project/compose.yaml",
                node("KAFKA_MIN_INSYNC_REPLICAS: '${ISR:-1}'", "hostname: k")
                        + "  shop: {volumes: [../producer.properties:/producer.properties]}");
        Files.createSymbolicLink(directory.resolve("project/.env"), write("secrets", "ISR=7"));

        Configuration read = read();

        assertThat(read.scenario().cluster().properties()).containsEntry("min.insync.replicas", "1");
        assertThat(clients(read)).isEqualTo("/");
        assertThat(untested(read)).hasSize(2);
    }

    @Test
    void theValueOfAVariableIsNeverShown() throws IOException {
        write(".env", "A=canary.value");
        write("canary.value/producer.properties", "acks=1");
        add(
                "compose.yaml",
                node("KAFKA_BROKER_RACK: $A, KAFKA_COMPRESSION_TYPE: $A", "command: run --override $A=1") + """
                  init:
                    command: kafka-topics --create --topic $A --config cleanup.policy=$A
                    environment: [SPRING_KAFKA_CONSUMER_PROPERTIES_CLIENT_RACK=$A]
                    volumes: ['./$A:/conf', './$A.properties:/producer.properties']
                """);

        assertThat(read().toString()).doesNotContain("canary").contains("zone-1", "topic-1", "acks=1");
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_PROCESS_ROLES", "KAFKA_DEFAULT_REPLICATION_FACTOR", "KAFKA_MIN_INSYNC_REPLICAS"})
    void theValueOfAVariableIsInNoError(String variable) throws IOException {
        write(".env", "A=canary");
        add(
                "compose.yaml",
                "services: {k: {environment: ['KAFKA_PROCESS_ROLES=broker,controller', " + variable + "=$A]}}");

        assertThatThrownBy(this::read).isInstanceOf(ScenarioException.class).hasMessageNotContaining("canary");
    }

    @Test
    void aVoterWithoutRolesIsACombinedNode() throws IOException {
        add(
                "compose.yaml",
                "services: {k: {environment: [KAFKA_CFG_NODE_ID=1, KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@k:1]}}");

        assertThat(read().scenario().cluster().properties()).containsEntry("process.roles", "broker,controller");
    }

    @Test
    void expansionIsBounded() throws IOException {
        write(".env", "A=" + "${A}".repeat(100));
        add("compose.yaml", node("KAFKA_BROKER_RACK: $A", "hostname: k"));

        assertThatThrownBy(this::read).isInstanceOf(ScenarioException.class).hasMessageContaining("expand to over");
    }
}
