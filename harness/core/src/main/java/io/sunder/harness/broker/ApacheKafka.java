package io.sunder.harness.broker;

import io.sunder.harness.broker.metadata.KafkaMetadataDecoder;
import io.sunder.harness.broker.metadata.MetadataDecoder;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ClassPathCache;
import io.sunder.harness.io.files.MavenClassPath;
import io.sunder.harness.proxy.frame.NewerVersions;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Apache Kafka in KRaft mode: a published release or a local build. */
public sealed interface ApacheKafka extends JvmTarget {
    /** The version of the target {@code kafka}. */
    String DEFAULT_VERSION = "4.4.0";

    /** The directory of the jars in both the official image and Sunder's. */
    String IMAGE_JARS = "/opt/kafka/libs";

    /** Parses {@code kafka}, {@code kafka:VERSION} or {@code kafka-home:DIRECTORY}; empty for anything else. */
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

    /** Returns the version that Kafka has logged at startup. */
    static Optional<String> loggedVersion(String log) {
        Matcher line = Pattern.compile("Kafka version: (\\S{1,64})").matcher(log);
        return line.find() ? Optional.of(line.group(1)) : Optional.empty();
    }

    /** Returns the version in a file name such as {@code kafka_2.13-4.4.0.jar}; empty unless it is the server's jar. */
    static Optional<String> serverVersion(String fileName) {
        Matcher name = Home.SERVER.matcher(fileName);
        return name.matches() ? Optional.of(name.group(1)) : Optional.empty();
    }

    /** Returns the jars of a kafka-clients release, or throws {@link ClusterException} if a download fails. */
    static List<Path> clients(String version, Path cacheDirectory, ClusterProgress progress) {
        String name = FetchedKafka.clientsName(version);
        return FetchedKafka.jars(name)
                .orElseGet(() -> new ClassPathCache(cacheDirectory)
                        .get(name, () -> new MavenClassPath(version, progress).resolveClients()));
    }

    @Override
    default String family() {
        return "kafka";
    }

    /** Returns no names if the jars are unavailable, as they may be for a run in containers. */
    @Override
    default Set<String> settingNames() {
        if (equals(new Release(DEFAULT_VERSION))) {
            return KafkaDefinitions.BROKER.names();
        }
        try {
            return DefinedSettings.in(jars(CacheDirectory.find(), ClusterProgress.silent()));
        } catch (ClusterException e) {
            return Set.of();
        }
    }

    /** Releases before 4.1 have only a version of ShareFetch that today's clients lack. */
    @Override
    default Set<Capability> capabilities() {
        Set<Capability> all = EnumSet.of(
                Capability.MANAGED_KAFKA,
                Capability.DYNAMIC_QUORUM,
                Capability.KAFKA_FILES,
                Capability.LOG_DIRS,
                Capability.CONSUMER_GROUPS,
                Capability.TRANSACTIONS);
        if (!new KafkaValues(this).isOlderThan("4.1")) {
            all.add(Capability.SHARE_GROUPS);
        }
        return all;
    }

    @Override
    default MetadataDecoder metadataDecoder(NewerVersions newer) {
        return new KafkaMetadataDecoder(newer);
    }

    /** Returns none if the jars are unavailable, as they may be for a run in containers. The trace then has gaps. */
    @Override
    default List<NewerVersions.Definition> newerVersions() {
        try {
            return isDescribed()
                    ? List.of()
                    : MessageSchemas.newerIn(
                            jars(CacheDirectory.find(), ClusterProgress.silent()), build().orElse(toString()));
        } catch (ClusterException e) {
            return List.of();
        }
    }

    /** Returns whether this is a release that Sunder was made for: the default one, or an earlier one. */
    default boolean isDescribed() {
        return this instanceof Release && isIdentified() && new KafkaValues(this).isDescribed();
    }

    @Override
    default LogPatterns logPatterns() {
        return LogPatterns.KAFKA;
    }

    @Override
    default List<String> serverClasses() {
        List<String> others = Stream.of(
                        "clients", "common", "connect", "shaded", "shell", "streams", "tools", "trogdor")
                .map(name -> "!org.apache.kafka." + name + ".*")
                .toList();
        return Stream.concat(Stream.of("kafka.*", "org.apache.kafka.*", "!*.generated.*"), others.stream())
                .toList();
    }

    @Override
    default Server server() {
        return new Server("kafka.Kafka", List.of(), 256, 192);
    }

    @Override
    default List<String> formatArguments(NodeLayout layout, Map<String, String> overrides, String cluster) {
        OptionalInt highest = new KafkaValues(this).staticMetadataLevel();
        if (highest.isEmpty()) {
            return KafkaConfiguration.formatArguments(layout, overrides, cluster);
        }
        int level = Optional.ofNullable(overrides.get(QuorumSettings.METADATA_VERSION))
                .map(Integer::valueOf)
                .orElse(highest.getAsInt());
        return List.of(
                "--cluster-id",
                KafkaConfiguration.id(cluster),
                "--release-version",
                KafkaValues.metadataVersionName(level));
    }

    /** Before 3.9, the quorum is static, and a controller must not advertise its listener. */
    @Override
    default Map<String, String> files(NodeLayout layout, Map<String, String> overrides) {
        Map<String, String> all = new HashMap<>(overrides);
        new KafkaValues(this).staticMetadataLevel().ifPresent(level -> {
            all.putIfAbsent(QuorumSettings.METADATA_VERSION, Integer.toString(level));
            all.putIfAbsent(
                    "advertised.listeners",
                    KafkaConfiguration.advertised(layout.listeners().stream()
                            .filter(listener -> listener.purpose() != NodeLayout.Purpose.CONTROLLER)
                            .toList()));
        });
        return KafkaConfiguration.files(layout, all);
    }

    /** A release such as {@code 4.4.0}, downloaded from the user's Maven repositories. */
    record Release(String version) implements ApacheKafka {
        private static final Pattern VERSION = Pattern.compile("[0-9][0-9A-Za-z.+_-]*");
        private static final Pattern MAJOR_MINOR = Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})(\\..*|-.*)?");
        private static final Pattern CONFLUENT = Pattern.compile("([0-9]{1,4})(\\.[0-9]+\\.[0-9]+)(-[0-9]+)?-(ccs|ce)");

        /** Confluent Platform 7.N contains Kafka 3.N, and 8.N contains 4.N. Their patch numbers are unrelated. */
        private static final int CONFLUENT_MAJOR_OFFSET = 4;

        public Release {
            if (!VERSION.matcher(version).matches()) {
                throw new IllegalArgumentException(
                        "'" + version + "' is not a Kafka version; use, for example, kafka:" + DEFAULT_VERSION);
            }
            requireKRaft(version);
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
        public boolean supportsRemoteStore() {
            return true;
        }

        @Override
        public List<Path> remoteStoreJars(Path cacheDirectory, ClusterProgress progress) {
            String name = FetchedKafka.remoteStoreName(version);
            return FetchedKafka.jars(name)
                    .orElseGet(() -> new ClassPathCache(cacheDirectory)
                            .get(name, () -> new MavenClassPath(version, progress).resolveRemoteStore()));
        }

        @Override
        public boolean mayPlantDefects() {
            return false;
        }

        @Override
        public List<Path> sources(ClusterProgress progress) {
            return new MavenClassPath(version, progress).resolveSources();
        }

        @Override
        public boolean isIdentified() {
            return !version.endsWith("-SNAPSHOT");
        }

        /**
         * Throws {@link ClusterException} if a node has logged another version, as it does in another release's image.
         */
        public void requireVersion(String logged, String node) {
            if (!matches(logged)) {
                throw new ClusterException(describeMismatch(logged, node));
            }
        }

        /** Returns whether a server's version is this release, or its {@link #confluentVersion}. */
        public boolean matches(String actual) {
            return actual.equals(version) || releaseOf(actual).equals(version);
        }

        /** Returns the error message for a node or an image whose version does not match. */
        public String describeMismatch(String actual, String subject) {
            return "the target is " + this + ", but " + subject + " runs Kafka " + actual + "; use an image of "
                    + version + ", or the target kafka:" + releaseOf(actual);
        }

        /** Returns the version of Confluent Platform with this minor release and the same patch number. */
        public String confluentVersion() {
            Matcher parts = MAJOR_MINOR.matcher(version);
            return parts.matches()
                    ? (Integer.parseInt(parts.group(1)) + CONFLUENT_MAJOR_OFFSET) + version.substring(parts.end(1))
                    : version;
        }

        /**
         * Returns {@code 4.0.2} for {@code 8.0.2-ccs}. The patch number is kept, so two targets never share a build.
         */
        private static String releaseOf(String actual) {
            Matcher parts = CONFLUENT.matcher(actual);
            return parts.matches()
                    ? (Integer.parseInt(parts.group(1)) - CONFLUENT_MAJOR_OFFSET) + parts.group(2)
                    : actual;
        }

        private static void requireKRaft(String version) {
            Matcher parts = MAJOR_MINOR.matcher(version);
            if (parts.matches()) {
                int major = Integer.parseInt(parts.group(1));
                int minor = Integer.parseInt(parts.group(2));
                if (major < 3 || (major == 3 && minor < 3)) {
                    throw new IllegalArgumentException(
                            "kafka:" + version
                                    + " is not supported: Sunder needs Kafka 3.3 or later, in which KRaft is ready for production");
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

    /** A local build, in a directory that contains {@code libs/*.jar}. */
    record Home(Path directory) implements ApacheKafka {
        private static final Pattern SERVER =
                Pattern.compile("kafka_2\\.[0-9]+-([0-9][^/]*)(?<!-sources|-javadoc|-scaladoc|-test)\\.jar");

        private static final Pattern REMOTE_STORE = Pattern.compile("kafka-storage-[0-9].*-test(-fixtures)?\\.jar");

        public Home {
            if (!Files.isDirectory(directory.resolve("libs"))) {
                throw new IllegalArgumentException(
                        directory + " is not a Kafka home: it has no directory libs with the jars of a"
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
                        libs + " contains no Kafka server: a file kafka_2.13-VERSION.jar was expected among its "
                                + jars.size() + " jars");
            }
            return jars;
        }

        /** Returns the version in the name of the server's jar. */
        @Override
        public Optional<String> expectedVersion() {
            return jarsIn(directory.resolve("libs")).stream()
                    .flatMap(jar -> serverVersion(jar.getFileName().toString()).stream())
                    .findFirst();
        }

        @Override
        public boolean supportsRemoteStore() {
            return hasRemoteStore() || release().isPresent();
        }

        /** A build that lacks the jar uses that of the release with its version. */
        @Override
        public List<Path> remoteStoreJars(Path cacheDirectory, ClusterProgress progress) {
            return hasRemoteStore()
                    ? List.of()
                    : release()
                            .orElseThrow(() -> new ClusterException(this + " lacks LocalTieredStorage"))
                            .remoteStoreJars(cacheDirectory, progress);
        }

        /** The build with mutants has a class of Sunder in the server's jar, which switches them on. */
        @Override
        public boolean mayPlantDefects() {
            return jarsIn(directory.resolve("libs")).stream()
                    .filter(jar -> SERVER.matcher(jar.getFileName().toString()).matches())
                    .anyMatch(Home::hasClassOfSunder);
        }

        private static boolean hasClassOfSunder(Path jar) {
            return ClusterException.wrapIo(jar + " cannot be read", () -> {
                try (ZipFile zip = new ZipFile(jar.toFile())) {
                    return zip.stream().anyMatch(entry -> entry.getName().startsWith("io/sunder/"));
                }
            });
        }

        private boolean hasRemoteStore() {
            return jarsIn(directory.resolve("libs")).stream()
                    .anyMatch(jar ->
                            REMOTE_STORE.matcher(jar.getFileName().toString()).matches());
        }

        private Optional<Release> release() {
            try {
                return expectedVersion().map(Release::new).filter(Release::isIdentified);
            } catch (IllegalArgumentException unsupportedVersion) {
                return Optional.empty();
            }
        }

        @Override
        public Optional<String> build() {
            return Optional.of(ProgramFiles.checksum(jarsIn(directory.resolve("libs"))));
        }

        @Override
        public boolean isIdentified() {
            return true;
        }

        /** The name follows the jars, and their directory is their own, so that no other build runs in their place. */
        @Override
        public Image image() {
            return new Image(Optional.empty(), "sunder/kafka:home-" + build().orElseThrow(), "/opt/kafka-home/libs");
        }

        @Override
        public String toString() {
            return "kafka-home:" + directory;
        }
    }

    /** Returns the jars in a directory, sorted by name. */
    static List<Path> jarsIn(Path directory) {
        List<Path> jars = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.jar")) {
            files.forEach(jars::add);
        } catch (IOException e) {
            throw new ClusterException(directory + " cannot be read: " + e, e);
        }
        Collections.sort(jars);
        return jars;
    }
}
