package io.sunder.broker.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.controller.ControllerSettings.LeaderRebalance;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.defect.ProtocolEra;
import io.sunder.broker.replica.BrokerState.Endpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSettingsTest {
    private static ServerSettings broker(String... more) {
        Map<String, String> values = new TreeMap<>(Map.of(
                "node.id", "2",
                "process.roles", "broker",
                "log.dirs", "/data",
                "controller.quorum.bootstrap.servers", "controller-101:9093",
                "listeners", "INTERNAL://127.0.0.1:9092,CLIENT://127.0.0.1:0",
                "advertised.listeners", "INTERNAL://broker-2:9092",
                "inter.broker.listener.name", "INTERNAL"));
        for (int i = 0; i < more.length; i += 2) {
            values.put(more[i], more[i + 1]);
        }
        return new ServerSettings(values);
    }

    @Test
    void warnsAboutUnusedSettings() {
        ServerSettings settings =
                broker("replica.lag.time.max.mss", "5", "log.cleaner.threads", "2", "log.segment.bytes", "1048576");
        assertEquals(
                List.of(
                        "log.cleaner.threads is not a setting of this broker and is ignored",
                        "replica.lag.time.max.mss is not a setting of this broker and is ignored; did you mean"
                                + " replica.lag.time.max.ms?"),
                settings.check().warnings());
    }

    @Test
    void advertisesTheBoundListenerByDefault() {
        assertEquals(
                List.of(new Endpoint("INTERNAL", "broker-2", 9092), new Endpoint("CLIENT", "127.0.0.1", 0)),
                broker().check().listeners().advertised());
    }

    @Test
    void findsTheControllerAmongVotersToo() {
        ServerSettings settings = broker(
                "controller.quorum.bootstrap.servers", "", "controller.quorum.voters", "101@controller-101:9093");
        assertEquals(
                "controller-101:9093", settings.controllerAddress().toString().replace("/<unresolved>", ""));
    }

    @Test
    void keepsTheControllersLogApartInACombinedNode() {
        ServerSettings settings = broker("process.roles", "broker,controller");
        assertEquals(Path.of("/data/controller"), settings.metadataDirectory());
    }

    @Test
    void usesTheEraOfADefect() {
        ServerSettings settings = broker("sunder.defect", "kip-101, KAFKA-7190");
        assertEquals(
                Set.of(Defect.KIP_101, Defect.KAFKA_7190), settings.behaviour().defects());
        assertEquals(ProtocolEra.KIP_320, settings.behaviour().era());
        assertEquals(settings.behaviour(), settings.logDefaults().behaviour());
        assertEquals(ProtocolEra.KIP_595, broker().behaviour().era());
    }

    @Test
    void enablesAutoLeaderRebalanceByDefault() {
        assertEquals(
                new LeaderRebalance(true, 300_000, 10),
                broker().controllerSettings().rebalance());
        assertEquals(
                new LeaderRebalance(false, 7000, 25),
                broker(
                                "auto.leader.rebalance.enable", "false",
                                "leader.imbalance.check.interval.seconds", "7",
                                "leader.imbalance.per.broker.percentage", "25")
                        .controllerSettings()
                        .rebalance());
    }

    @Test
    void waitsEightSecondsForControlledShutdownByDefault() {
        assertEquals(8000, broker().shutdownTimeoutMs());
        ServerSettings configured = broker("sunder.shutdown.timeout.ms", "250").check();
        assertEquals(250, configured.shutdownTimeoutMs());
        assertEquals(List.of(), configured.warnings());
    }

    @ParameterizedTest
    @CsvSource({
        "controller.quorum.bootstrap.servers, 'a:1,b:1,c:1'",
        "controller.quorum.bootstrap.servers, a",
        "node.id, one",
        "replica.fetch.min.bytes, 99999999999",
        "listeners, 'INTERNAL://:1,SSL://:2'",
        "listeners, 'INTERNAL://:1,SASL_PLAINTEXT://:2'",
        "listener.security.protocol.map, CONTROLLER:SSL",
        "authorizer.class.name, org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "delete.topic.enable, false",
        "compression.type, lz4",
        "replica.selector.class, my.Selector",
        "auto.create.topics.enable, yes",
        "process.roles, observer",
        "listeners, INTERNAL:127.0.0.1:9092",
        "listener.security.protocol.map, 'INTERNAL:SSL'",
        "inter.broker.listener.name, NONE",
        "log.dirs, '/a,/b'",
        "replica.lag.time.max.ms, soon",
        "leader.imbalance.check.interval.seconds, 0",
        "leader.imbalance.per.broker.percentage, -1",
        "sunder.shutdown.timeout.ms, -1",
        "sunder.protocol.era, OLD",
        "log.segment.bytes, 1"
    })
    void rejectsInvalidValues(String key, String value) {
        ConfigException refused =
                assertThrows(ConfigException.class, () -> broker(key, value).check());
        assertTrue(refused.getMessage().contains(key.equals("log.segment.bytes") ? "segment.bytes" : key));
    }

    @Test
    void refusesAnUnknownDefect() {
        IllegalArgumentException refused = assertThrows(
                IllegalArgumentException.class,
                () -> broker("sunder.defect", "KIP-1").check());
        assertTrue(refused.getMessage().contains("KIP-101"));
    }
}
