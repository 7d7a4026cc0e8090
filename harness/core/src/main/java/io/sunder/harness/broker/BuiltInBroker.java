package io.sunder.harness.broker;

import io.sunder.harness.broker.metadata.BuiltInMetadataDecoder;
import io.sunder.harness.broker.metadata.MetadataDecoder;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.LinePattern;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.proxy.frame.NewerVersions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The built-in broker, which can have planted defects. It accepts Kafka's settings and runs from the build output. */
public record BuiltInBroker() implements JvmTarget {
    /** The name of this target in scenarios, on the command line and in image settings. */
    public static final String NAME = "target-broker";

    /** The node property from which the built-in broker reads comma-separated defect ids. */
    public static final String DEFECT_PROPERTY = "sunder.defect";

    /** The settings that the built-in broker has in addition to Kafka's. */
    private static final Set<String> OWN_SETTINGS = Set.of(
            DEFECT_PROPERTY,
            "leader.imbalance.per.broker.percentage",
            "sunder.cluster.id",
            "sunder.metrics.address",
            "sunder.metrics.port",
            "sunder.protocol.era",
            "sunder.shutdown.timeout.ms");

    /** The directory of the broker's jar and its dependencies in a source checkout. */
    private static final String LIBRARY = "target-broker/target/broker/lib";

    /** The corresponding directory in an unpacked release. */
    private static final String RELEASED_LIBRARY = "broker/lib";

    static Optional<Target> parse(String text) {
        return text.equals(NAME) ? Optional.of(new BuiltInBroker()) : Optional.empty();
    }

    /** Returns the ids of the defects that node properties plant, on all nodes or on single ones. */
    public static List<String> defectsIn(Map<String, String> properties) {
        return new TreeMap<>(properties)
                .entrySet().stream()
                        .filter(entry -> entry.getKey().split("@", 2)[0].equals(DEFECT_PROPERTY))
                        .flatMap(entry -> Stream.of(entry.getValue().split(",", -1)))
                        .map(String::strip)
                        .filter(id -> !id.isEmpty())
                        .distinct()
                        .toList();
    }

    @Override
    public String family() {
        return NAME;
    }

    /**
     * Returns the jars that the launcher has built. Without the launcher, returns those under the directory in
     * {@code sunder.home}, or else under the working directory or its parent.
     *
     * @throws ClusterException if the broker has not been built
     */
    public static List<Path> jars() {
        Optional<Path> built = BrokerBuild.library();
        if (built.isPresent()) {
            return ApacheKafka.jarsIn(built.get());
        }
        String home = System.getProperty("sunder.home", "");
        List<Path> roots = home.isEmpty() ? List.of(Path.of(""), Path.of("..")) : List.of(Path.of(home));
        for (Path root : roots) {
            for (String directory : List.of(LIBRARY, RELEASED_LIBRARY)) {
                Path library = root.resolve(directory).toAbsolutePath().normalize();
                if (Files.isDirectory(library)) {
                    return ApacheKafka.jarsIn(library);
                }
            }
        }
        throw new ClusterException("the built-in broker is not built: there is no directory " + LIBRARY + " under "
                + roots.get(0).toAbsolutePath()
                + "; start Sunder with its launcher script, which builds it, or build it in a checkout (./sunder broker --build)"
                + " and pass that checkout, or an unpacked release, as -Dsunder.home=DIR");
    }

    @Override
    public List<Path> jars(Path cacheDirectory, ClusterProgress progress) {
        return jars();
    }

    @Override
    public Optional<String> build() {
        return Optional.of(ProgramFiles.checksum(jars()));
    }

    @Override
    public boolean isIdentified() {
        return true;
    }

    @Override
    public Set<String> settingNames() {
        Set<String> names = new HashSet<>(KafkaDefinitions.BROKER.names());
        names.addAll(OWN_SETTINGS);
        return names;
    }

    @Override
    public Server server() {
        return new Server(
                "io.sunder.broker.TargetBroker", List.of("-Dorg.slf4j.simpleLogger.logFile=System.out"), 96, 96);
    }

    @Override
    public MetadataDecoder metadataDecoder(NewerVersions newer) {
        return new BuiltInMetadataDecoder();
    }

    @Override
    public LogPatterns logPatterns() {
        LogPatterns kafka = LogPatterns.KAFKA;
        return new LogPatterns(
                kafka.timestamp(),
                kafka.role(),
                kafka.truncation(),
                kafka.important(),
                new LinePattern(kafka.warning() + "(?!.* is not a setting of this broker)"));
    }

    @Override
    public List<String> serverClasses() {
        return List.of("io.sunder.broker.*");
    }

    @Override
    public List<Path> sources(ClusterProgress progress) {
        return List.of(Path.of(System.getProperty("sunder.home", ""), "target-broker/src/main/java"));
    }

    @Override
    public Image image() {
        return new Image(Optional.empty(), "sunder/target-broker:local", "/opt/target-broker/lib");
    }

    @Override
    public List<String> standaloneArguments() {
        return List.of("--override", "listeners=PLAINTEXT://:9092,CONTROLLER://localhost:0");
    }

    @Override
    public void requireControllers(int count) {
        if (count > 1) {
            throw new ClusterException("the built-in broker has a single controller, not " + count
                    + "; set controllers: 1, or run the scenario against kafka");
        }
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.noneOf(Capability.class);
    }

    @Override
    public boolean alwaysKeepsEligibleLeaders() {
        return true;
    }

    @Override
    public String toString() {
        return NAME;
    }
}
