package io.sunder.harness.broker;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/**
 * Generates the configuration and format arguments of a Kafka-compatible server: addresses, defaults for a small
 * machine, and the user's overrides.
 */
public final class KafkaConfiguration {
    private static final String PROPERTIES = "server.properties";
    private static final String LOGGING = "log4j2.properties";
    private static final String RELOAD4J_LOGGING = "log4j.properties";

    /**
     * Logs to standard output, which is appended to one file together with the JVM's own output. The configuration dump
     * at startup is suppressed, since server.properties is next to the log. Log4j's shutdown hook is disabled so that a
     * controlled shutdown is logged to the end.
     */
    private static final String LOG4J_CONFIGURATION = """
            status = error
            shutdownHook = disable
            appender.out.type = Console
            appender.out.name = out
            appender.out.direct = true
            appender.out.layout.type = PatternLayout
            appender.out.layout.pattern = [%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z'}{UTC}] %p %m (%c{1})%n
            rootLogger.level = info
            rootLogger.appenderRef.out.ref = out
            logger.config.name = org.apache.kafka.common.config.AbstractConfig
            logger.config.level = warn
            logger.server.name = kafka.server.KafkaConfig
            logger.server.level = warn
            """;

    /** The same configuration for reload4j, with which Apache distributes Kafka 3.9. */
    private static final String RELOAD4J_CONFIGURATION = """
            log4j.rootLogger = INFO, out
            log4j.appender.out = org.apache.log4j.ConsoleAppender
            log4j.appender.out.layout = org.apache.log4j.EnhancedPatternLayout
            log4j.appender.out.layout.ConversionPattern = [%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z'}{UTC}] %p %m (%c{1})%n
            log4j.logger.org.apache.kafka.common.config.AbstractConfig = WARN
            log4j.logger.kafka.server.KafkaConfig = WARN
            """;

    private KafkaConfiguration() {}

    /** Returns the JVM options that make either logging library read its file from a node's directory. */
    public static List<String> loggingOptions(Path directory) {
        return List.of(
                "-Dlog4j2.configurationFile=" + directory.resolve(LOGGING).toUri(),
                "-Dlog4j2.disable.jmx=true",
                "-Dlog4j.configuration=" + directory.resolve(RELOAD4J_LOGGING).toUri());
    }

    /** Returns a node's configuration files by name. */
    static Map<String, String> files(NodeLayout layout, Map<String, String> overrides) {
        Map<String, String> properties = properties(layout);
        properties.putAll(overrides);
        properties.remove(QuorumSettings.METADATA_VERSION);
        properties.remove("advertised.listeners", "");
        properties.putAll(QuorumSettings.properties(layout, overrides));
        properties.putAll(
                LogDirs.of(layout.node().isBroker() ? overrides : Map.of()).properties(layout.data()));
        return Map.of(
                PROPERTIES, text(properties), LOGGING, LOG4J_CONFIGURATION, RELOAD4J_LOGGING, RELOAD4J_CONFIGURATION);
    }

    static Map<String, String> properties(NodeLayout layout) {
        Node node = layout.node();
        Map<String, String> properties = new TreeMap<>();
        properties.put("node.id", Integer.toString(node.id()));
        properties.put(
                "process.roles",
                layout.isCombined() ? "broker,controller" : node.role().label());
        properties.put("log.dirs", layout.data());
        properties.put("controller.listener.names", "CONTROLLER");
        properties.put(
                "listener.security.protocol.map",
                "CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,CLIENT:PLAINTEXT,DIRECT:PLAINTEXT");
        properties.put(
                "listeners",
                join(layout.listeners(), each -> each.purpose() + "://" + layout.address() + ":" + each.port()));
        properties.put("advertised.listeners", advertised(layout.listeners()));
        if (node.isBroker()) {
            properties.put("inter.broker.listener.name", "INTERNAL");
        }
        properties.putAll(tuning(layout.brokers()));
        return properties;
    }

    static String advertised(List<NodeLayout.NodeListener> listeners) {
        return join(listeners, each -> each.purpose() + "://" + each.advertised());
    }

    /** Returns the settings in which Sunder's nodes deviate from Kafka's defaults, apart from their addresses. */
    public static Map<String, String> tuning(int brokers) {
        Map<String, String> properties = new TreeMap<>(fastFailover());
        properties.putAll(smallMachine());
        properties.putAll(required(brokers));
        return properties;
    }

    /** Returns the settings of {@link #tuning} that Sunder can do without, with Kafka's default values. */
    public static Map<String, String> kafkaDefaults() {
        Map<String, String> properties = new TreeMap<>(fastFailover());
        properties.putAll(smallMachine());
        properties.replaceAll(
                (name, tuned) -> KafkaDefinitions.BROKER.defaultOf(name).orElseThrow());
        return properties;
    }

    private static <T> String join(List<T> parts, Function<T, String> text) {
        return parts.stream().map(text).collect(Collectors.joining(","));
    }

    /**
     * Returns timeouts that let a fault take effect within a second or two. With Kafka's defaults, the first
     * acknowledged write after the loss of a leader takes ten seconds.
     */
    private static Map<String, String> fastFailover() {
        return Map.ofEntries(
                Map.entry("broker.heartbeat.interval.ms", "200"),
                Map.entry("broker.session.timeout.ms", "2000"),
                Map.entry("replica.lag.time.max.ms", "1000"),
                Map.entry("replica.fetch.wait.max.ms", "100"),
                Map.entry("replica.fetch.backoff.ms", "100"),
                Map.entry("replica.socket.timeout.ms", "1000"),
                Map.entry("controller.socket.timeout.ms", "1000"),
                Map.entry("controller.quorum.election.timeout.ms", "500"),
                Map.entry("controller.quorum.fetch.timeout.ms", "1000"),
                Map.entry("controller.quorum.request.timeout.ms", "1000"),
                Map.entry("controller.quorum.election.backoff.max.ms", "300"),
                Map.entry("controller.quorum.append.linger.ms", "5"),
                Map.entry("group.initial.rebalance.delay.ms", "0"));
    }

    /** Returns few threads and single-partition internal topics, to fit three brokers on two CPUs. */
    private static Map<String, String> smallMachine() {
        return Map.of(
                "num.network.threads", "1",
                "num.io.threads", "2",
                "background.threads", "2",
                "group.coordinator.threads", "1",
                "share.coordinator.threads", "1",
                "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1",
                "share.coordinator.state.topic.num.partitions", "1");
    }

    /**
     * Returns the settings that every run needs. A client must not recreate a deleted topic, the cleaner's buffer must
     * fit a node's heap, and the internal topics must fit fewer than three brokers.
     */
    private static Map<String, String> required(int brokers) {
        String replicas = Integer.toString(Math.min(3, brokers));
        String minimum = Integer.toString(Math.min(2, brokers));
        return Map.of(
                "auto.create.topics.enable", "false",
                "log.cleaner.dedupe.buffer.size", "2097152",
                "offsets.topic.replication.factor", replicas,
                "transaction.state.log.replication.factor", replicas,
                "transaction.state.log.min.isr", minimum,
                "share.coordinator.state.topic.replication.factor", replicas,
                "share.coordinator.state.topic.min.isr", minimum);
    }

    /** Formats properties for {@link java.util.Properties#load}. {@code Properties.store} would add a timestamp. */
    public static String text(Map<String, String> properties) {
        StringBuilder lines = new StringBuilder();
        properties.forEach((key, value) -> lines.append(escaped(key, true))
                .append('=')
                .append(escaped(value, false))
                .append('\n'));
        return lines.toString();
    }

    private static String escaped(String text, boolean key) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                case '=', ':', '#', '!' -> out.append(key ? "\\" : "").append(c);
                case ' ' -> out.append(key || i == 0 ? "\\ " : " ");
                default -> out.append(c < ' ' || c > 126 ? String.format("\\u%04x", (int) c) : String.valueOf(c));
            }
        }
        return out.toString();
    }

    /** The levels of all other features follow from the metadata version. */
    static List<String> formatArguments(NodeLayout layout, Map<String, String> overrides, String cluster) {
        List<String> arguments = new ArrayList<>(List.of("--cluster-id", id(cluster)));
        if (!QuorumSettings.isStatic(overrides)) {
            arguments.addAll(initialVoters(layout, cluster));
        }
        String level = overrides.get(QuorumSettings.METADATA_VERSION);
        if (level != null) {
            arguments.addAll(List.of("--feature", QuorumSettings.METADATA_VERSION + "=" + level));
        }
        return arguments;
    }

    /** A single controller is formatted as standalone. Several controllers need the same list of initial voters. */
    private static List<String> initialVoters(NodeLayout layout, String cluster) {
        if (layout.node().isBroker() && !layout.isCombined()) {
            return List.of("--no-initial-controllers");
        }
        if (layout.controllers().size() == 1) {
            return List.of("--standalone");
        }
        String controllers = join(
                layout.controllers(),
                each -> each.asVoter() + ":" + id(cluster + "/" + each.node().name()));
        return List.of("--initial-controllers", controllers);
    }

    /**
     * Derives a Kafka UUID from a string: 16 bytes in URL-safe Base64 without padding. The id never starts with a dash,
     * which a command line would parse as an option.
     */
    public static String id(String text) {
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        // Clearing the top bit keeps the first Base64 digit below 32; '-' is digit 62.
        return new Uuid(hash.getMostSignificantBits() & Long.MAX_VALUE, hash.getLeastSignificantBits()).toString();
    }
}
