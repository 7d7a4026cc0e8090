package io.sunder.extension.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.harness.scenario.Racks;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesResourcesTest extends InputFixture {

    private static final String CONFIG_MAP = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: kafka-controller-configuration}
            data:
              server.properties: |-
                process.roles=controller,broker
                log.dir=/bitnami/kafka/data
                default.replication.factor=3
            ---
            """;

    /** As in Bitnami's chart, an init container copies the properties into a volume of the main container. */
    private static String chart(String script, String container, String volume) {
        return CONFIG_MAP + """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: nodes}
                spec:
                  replicas: 3
                  template:
                    spec:
                      initContainers:
                        - args: ['cp /configmaps/server.properties /config; set_property "node.id" "$ID"; %s']
                      containers:
                        - {name: exporter, image: bitnami/jmx-exporter}
                        - image: bitnami/kafka:4.0.0-debian-12-r7
                          volumeMounts: [{name: data, mountPath: /bitnami/kafka}, {name: tmp, mountPath: /tmp}]
                          %s
                      volumes: [{name: a, configMap: {name: kafka-controller-configuration}}, {name: tmp, emptyDir: {}}, %s]
                """.formatted(script, container, volume);
    }

    @Test
    void aRenderedChartGivesNodesReleaseAndSettings() throws IOException {
        add("rendered.yaml", chart("", "", ""));

        Configuration read = read();

        assertThat(read.scenario().namedTarget().name()).isEqualTo("kafka:4.0.0");
        assertThat(read.scenario().cluster().brokers()).isEqualTo(3);
        assertThat(read.scenario().cluster().properties()).doesNotContainKey("offsets.topic.replication.factor");
        assertThat(read.origins().get("default.replication.factor")).endsWith("rendered.yaml:8");
        assertThat(read.properties()).containsExactly(Property.DEFAULT_CLIENT);
        assertThat(read.zones()).isEmpty();
        assertThat(untested(read)).isEmpty();
    }

    @Test
    void aConfigMapThatIsNotMountedIsMatchedByItsName() throws IOException {
        add("rendered.yaml", CONFIG_MAP + """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: kafka-controller}
                spec: {replicas: 3, template: {spec: {containers: [{image: 'bitnami/kafka:3.7.0'}]}}}
                """);

        assertThat(read().scenario().topics().get(0).replicationFactor()).isEqualTo(3);
        assertThat(read().has(Property.EPHEMERAL_BROKERS)).isFalse();
    }

    @Test
    void aVolumeNamesTheFilesOfItsConfigMap() throws IOException {
        add(
                "rendered.yaml",
                chart("", "", "")
                        .replace("  server.properties:", "  settings:")
                        .replace(
                                "configuration}}",
                                "configuration, items: [{key: settings, path: server.properties}]}}"));

        assertThat(read().scenario().topics().get(0).replicationFactor()).isEqualTo(3);
    }

    @Test
    void anEmptyDirIsEphemeralAndAScriptLooksUpTheRack() throws IOException {
        add("rendered.yaml", chart("set_property broker.rack $(curl metadata)", "", "{name: data, emptyDir: {}}"));

        assertThat(read().has(Property.EPHEMERAL_BROKERS)).isTrue();
        assertThat(Racks.of(read().scenario())).containsExactly("zone-a", "zone-a", "zone-a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
            set_property "min.insync.replicas" "2" | '' | '' | 1
            '' | envFrom: [{secretRef: {name: more}}]    | '' | 1
            '' | envFrom: [{configMapRef: {name: more}}] | '' | 1
            '' | env: [{name: KAFKA_CFG_MIN_INSYNC_REPLICAS, valueFrom: {secretKeyRef: {name: a, key: b}}}] | '' | 1
            '' | env: [{name: KAFKA_CFG_SSL_KEY_PASSWORD, valueFrom: {secretKeyRef: {name: a, key: b}}}]    | '' | 0
            '' | '' | {name: secret-config, secret: {secretName: more}} | 1
            '' | '' | {name: certificates, secret: {secretName: more}}  | 0
            """)
    void settingsOfANodeThatCannotBeReadAreUntested(String script, String container, String volume, int notes)
            throws IOException {
        add("rendered.yaml", chart(script, container, volume));

        assertThat(untested(read())).hasSize(notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Secret | stringData: {application.yml: a}                                        | 1
            Secret | data: {kafka-password: YQ==, kafka_jaas.conf: YQ==}                     | 0
            Pod    | spec: {containers: [{envFrom: [{configMapRef: {name: shop-kafka}}]}]}   | 1
            Pod    | spec: {containers: [{envFrom: [{secretRef: {name: kafka-producer}}]}]}  | 1
            Pod    | spec: {containers: [{envFrom: [{secretRef: {name: kafka-user}}]}]}      | 0
            """)
    void settingsOfAClientThatCannotBeReadAreUntested(String kind, String body, int notes) throws IOException {
        add("rendered.yaml", chart("", "", ""));
        add("client.yaml", "apiVersion: v1\nkind: " + kind + "\n" + body);

        assertThat(untested(read())).hasSize(notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KafkaTopic  | spec: {replicas: 3}                                                       | 1
            HelmRelease | spec: {values: {topics: [{name: a}]}}                                     | 1
            KafkaMirrorMaker2 | spec: {mirrors: [{sourceConnector: {tasksMax: 1}}]}                 | 1
            Job         | spec: {containers: [{image: admin, env: [{name: KAFKA_HOST, value: k}]}]} | 1
            Pod         | spec: {containers: [{image: a}], initContainers: [{name: create-topics}]} | 1
            ConfigMap   | data: {topics.yaml: a}                                                    | 1
            Pod         | spec: {containers: [{image: admin, env: [{name: KAFKA_HOST, value: k}]}]} | 0
            Job         | spec: {containers: [{image: backup}]}                                     | 0
            ConfigMap   | data: {KAFKA_HOST: k}                                                     | 0
            KafkaUser   | spec: {authorization: {acls: [{resource: {type: topic, name: a}}]}}       | 0
            """)
    void aPartThatMayCreateTopicsIsUntested(String kind, String body, int notes) throws IOException {
        add("rendered.yaml", chart("", "", ""));
        add("other.yaml", "apiVersion: other.example/v1\nkind: " + kind + "\n" + body);

        assertThat(untested(read())).hasSize(notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KafkaBridge       | spec: {producer: {config: {acks: 1}}}                                   | acks=1 /
            KafkaConnect      | spec: {config: {producer.acks: 1, offset.storage.replication.factor: 1}} | acks=1 /
            KafkaMirrorMaker2 | spec: {clusters: [{config: {producer.retries: 3}}]}                     | retries=3 /
            HelmRelease       | spec: {values: {replicas: 1, retries: 0, kafka: {producer: {acks: 0}}}}  | acks=0 /
            ConfigMap         | data: {producer.properties: acks=0}                                     | acks=0 /
            ConfigMap         | data: {SPRING_KAFKA_PRODUCER_ACKS: 1}                                   | acks=1 /
            Deployment        | spec: {template: {spec: {containers: [{env: [{name: SPRING_KAFKA_PRODUCER_ACKS, value: 1}]}]}}} | acks=1 /
            """)
    void clientsAreFoundInAnyResource(String kind, String body, String clients) throws IOException {
        add("rendered.yaml", chart("", "", ""));
        add("client.yaml", "apiVersion: v1\nkind: " + kind + "\n" + body);

        assertThat(clients(read())).isEqualTo(clients);
        assertThat(untested(read())).isEmpty();
    }
}
