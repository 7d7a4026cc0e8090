package io.sunder.harness.target;

import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/** Apache Kafka in KRaft mode: a published release, or a build that the user has unpacked. */
public sealed interface ApacheKafka extends JvmTarget {
    /** The release that plain {@code kafka} means. */
    String DEFAULT_VERSION = "4.4.0";

    /** The folder of the jars in the official image, and in ours. */
    String IMAGE_JARS = "/opt/kafka/libs";

    /** Reads {@code kafka}, {@code kafka:VERSION} or {@code kafka-home:DIRECTORY}; empty if it is none of these. */
    static Optional<Target> parse(String text) {
        if (text.equals("kafka")) {
            return Optional.of(new Release(DEFAULT_VERSION));
        }
        if (text.startsWith("kafka:")) {
            return Optional.of(new Release(text.substring("kafka:".length())));
        }
        if (text.startsWith("kafka-home:")) {
            return Optional.of(new Home(Path.of(text.substring("kafka-home:".length()))));
        }
        return Optional.empty();
    }

    /**
     * The jars of the command line tools, of the release that plain {@code kafka} means.
     *
     * @throws ClusterException if they can't be fetched
     */
    static List<Path> tools(Path cacheDirectory, ClusterProgress progress) {
        return new ClassPathCache(cacheDirectory)
                .get("tools-" + DEFAULT_VERSION, () -> new MavenClassPath(DEFAULT_VERSION, progress).resolveTools());
    }

    /**
     * The jars of a release of kafka-clients.
     *
     * @throws ClusterException if they can't be fetched
     */
    static List<Path> clients(String version, Path cacheDirectory, ClusterProgress progress) {
        return new ClassPathCache(cacheDirectory)
                .get("clients-" + version, () -> new MavenClassPath(version, progress).resolveClients());
    }

    @Override
    default String family() {
        return "kafka";
    }

    @Override
    default LogPatterns logPatterns() {
        return LogPatterns.KAFKA;
    }

    @Override
    default List<String> replicationClasses() {
        return List.of(
                "kafka.cluster.*",
                "kafka.server.*FetcherThread*",
                "kafka.server.ReplicaManager*",
                "kafka.server.*AlterPartitionManager*",
                "kafka.coordinator.transaction.*",
                "kafka.log.UnifiedLog*",
                "org.apache.kafka.storage.internals.epoch.*",
                "org.apache.kafka.storage.internals.log.UnifiedLog*",
                "org.apache.kafka.storage.internals.log.Producer*",
                "org.apache.kafka.controller.PartitionChangeBuilder*",
                "org.apache.kafka.controller.ReplicationControlManager*");
    }

    @Override
    default Server server() {
        return new Server("kafka.Kafka", List.of(), 256, 192);
    }

    @Override
    default Map<String, String> files(NodePlace place, Map<String, String> overrides) {
        return KafkaConfiguration.files(place, overrides);
    }

    @Override
    default List<String> formatArguments(NodePlace place, String cluster) {
        return KafkaConfiguration.formatArguments(place, cluster);
    }

    /**
     * A release, fetched from the user's Maven repositories.
     *
     * @param version as published, for example {@code 4.4.0}
     */
    record Release(String version) implements ApacheKafka {
        private static final Pattern VERSION = Pattern.compile("[0-9][0-9A-Za-z.+_-]*");
        private static final Pattern MAJOR_MINOR = Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})(\\..*|-.*)?");

        public Release {
            if (!VERSION.matcher(version).matches()) {
                throw new IllegalArgumentException(
                        "'" + version + "' is no Kafka version; write for example kafka:" + DEFAULT_VERSION);
            }
            requireDynamicQuorum(version);
        }

        @Override
        public Optional<String> expectedVersion() {
            return Optional.of(version);
        }

        @Override
        public List<Path> jars(Path cacheDirectory, ClusterProgress progress) {
            return FetchedKafka.jars(version)
                    .orElseGet(() -> new ClassPathCache(cacheDirectory)
                            .get(version, () -> new MavenClassPath(version, progress).resolve()));
        }

        @Override
        public List<Path> sources(ClusterProgress progress) {
            return new MavenClassPath(version, progress).resolveSources();
        }

        private static void requireDynamicQuorum(String version) {
            Matcher parts = MAJOR_MINOR.matcher(version);
            if (parts.matches()) {
                int major = Integer.parseInt(parts.group(1));
                int minor = Integer.parseInt(parts.group(2));
                if (major < 3 || (major == 3 && minor < 9)) {
                    throw new IllegalArgumentException("kafka:" + version
                            + " is not supported: Sunder needs Kafka 3.9 or later, for its dynamic controller quorum");
                }
            }
        }

        @Override
        public Image image() {
            return new Image(Optional.of("apache/kafka:" + version), "sunder/kafka:" + version, IMAGE_JARS);
        }

        @Override
        public String toString() {
            return "kafka:" + version;
        }
    }

    /**
     * A build of the user's.
     *
     * @param directory the one that holds {@code libs/*.jar}
     */
    record Home(Path directory) implements ApacheKafka {
        private static final Pattern SERVER =
                Pattern.compile("kafka_2\\.[0-9]+-[0-9][^/]*(?<!-sources|-javadoc|-test)\\.jar");

        public Home {
            if (!Files.isDirectory(directory.resolve("libs"))) {
                throw new IllegalArgumentException(
                        directory + " is no Kafka home: it has no directory libs with the jars of a"
                                + " build; name the directory that a Kafka release archive unpacks to");
            }
            directory = directory.toAbsolutePath().normalize();
        }

        @Override
        public List<Path> jars(Path cacheDirectory, ClusterProgress progress) {
            Path libs = directory.resolve("libs");
            List<Path> jars = jarsIn(libs);
            if (jars.stream()
                    .noneMatch(
                            jar -> SERVER.matcher(jar.getFileName().toString()).matches())) {
                throw new ClusterException(
                        libs + " holds no Kafka server: a file kafka_2.13-VERSION.jar was expected among its "
                                + jars.size() + " jars");
            }
            return jars;
        }

        @Override
        public Optional<String> build() {
            CRC32 sum = new CRC32();
            for (Path jar : jarsIn(directory.resolve("libs"))) {
                try {
                    sum.update(Files.readAllBytes(jar));
                } catch (IOException e) {
                    throw new ClusterException(this + " can't be read: " + IoReason.of(e), e);
                }
            }
            return Optional.of(Long.toHexString(sum.getValue()));
        }

        @Override
        public Image image() {
            String id =
                    KafkaConfiguration.id(toString()).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
            return new Image(Optional.empty(), "sunder/kafka:home-" + id, IMAGE_JARS);
        }

        @Override
        public String toString() {
            return "kafka-home:" + directory;
        }
    }

    /** All jars of a folder, in the order of their names. */
    static List<Path> jarsIn(Path folder) {
        List<Path> jars = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.jar")) {
            files.forEach(jars::add);
        } catch (IOException e) {
            throw new ClusterException(folder + " can't be read: " + e, e);
        }
        Collections.sort(jars);
        return jars;
    }
}
