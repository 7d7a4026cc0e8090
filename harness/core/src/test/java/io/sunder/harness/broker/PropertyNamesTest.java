package io.sunder.harness.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PropertyNamesTest {
    private static List<String> misspelt(String target, String key) {
        return PropertyNames.misspelt(List.of(Target.parse(target)), List.of(key));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            replica.lag.time.max,                      replica.lag.time.max.ms
            unclean.leader.election.enabled@2,         unclean.leader.election.enable
            unclean.leader.election,                   unclean.leader.election.enable
            unclean.leader.elections,                  unclean.leader.election.enable
            replicas.lag.time.max,                     replica.lag.time.max.ms
            auto.create.topic,                         auto.create.topics.enable
            min.in.sync.replicas,                      min.insync.replicas
            MIN_INSYNC_REPLICAS,                       min.insync.replicas
            minInsyncReplicas,                         min.insync.replicas
            replica.lag.max.time.ms,                   replica.lag.time.max.ms
            replica.lag.time.maximum.ms,               replica.lag.time.max.ms
            borker.sesion.timout.ms,                   broker.session.timeout.ms
            controller.qorum.request.timeout.ms,       controller.quorum.request.timeout.ms
            segment.bytes,                             log.segment.bytes
            listener.name.client.max.conections,       listener.name.client.max.connections
            """)
    void aMisspeltNameGetsASuggestion(String key, String meant) {
        assertThat(misspelt("kafka", key)).singleElement().asString().endsWith("did you mean '" + meant + "'?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "broker.rack@3",
                "unstable.api.versions.enable",
                "listener.name.client.max.connections",
                "listener.name.client.scram-sha-256.sasl.jaas.config",
                "rsm.config.chunk.size",
                "rlmm.config.remote.log.metadata.topic.replication.factor",
                "remote.log.metadata.topic.num.partitions",
                "config.providers.file.class",
                "super.users",
                "allow.everyone.if.no.acl.found",
                "client.quota.callback.static.produce",
                "replica.selector.threshold",
                "acme.io.threads",
                "my.num.partitions"
            })
    void internalPrefixedAndPlugInNamesAreAccepted(String key) {
        assertThat(misspelt("kafka", key)).isEmpty();
    }

    @Test
    void eachTargetHasItsOwnNames() {
        assertThat(misspelt("target-broker", "sunder.defect")).isEmpty();
        assertThat(misspelt("target-broker", "sunder.defects")).hasSize(1);
        assertThat(misspelt("automq", "replica.lag.time.max")).isEmpty();
        assertThat(misspelt("bootstrap:host:9092", "ssl.keystore")).isEmpty();
    }

    /** The settings of a fork. Loading the class fails the test. */
    static final class ForkConfig {
        static final long UNUSED_WIDE_CONSTANT = 1L << 40;
        static final ConfigDef DEFINITION = fail(new ConfigDef()
                .defineInternal("num.io.thread", ConfigDef.Type.INT, 1, ConfigDef.Importance.LOW)
                .defineInternal("fork.cache.bytes", ConfigDef.Type.INT, 1, ConfigDef.Importance.LOW));

        private ForkConfig() {}

        private static ConfigDef fail(ConfigDef definition) {
            throw new AssertionError("executed " + definition);
        }
    }

    @Test
    void aLocalBuildIsJudgedByItsOwnJarsWithoutExecutingThem(@TempDir Path home) throws IOException {
        Path jar = Files.createDirectory(home.resolve("libs")).resolve("kafka_2.13-9.0.0.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar));
                InputStream in = getClass().getResourceAsStream("PropertyNamesTest$ForkConfig.class")) {
            zip.putNextEntry(new ZipEntry("ForkConfig.class"));
            in.transferTo(zip);
        }

        assertThat(misspelt("kafka", "num.io.thread")).hasSize(1);
        assertThat(misspelt("kafka-home:" + home, "num.io.thread")).isEmpty();
        assertThat(misspelt("kafka-home:" + home, "fork.cache.byte"))
                .singleElement()
                .asString()
                .contains("'fork.cache.bytes'");
    }
}
