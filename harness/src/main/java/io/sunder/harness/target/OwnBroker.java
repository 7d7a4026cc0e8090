package io.sunder.harness.target;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Our own broker, which can be made to have real bugs. It takes the settings of Kafka's, and is started from its build. */
public record OwnBroker() implements JvmTarget {
    /** How it is named in scenarios, on the command line and among images. */
    public static final String NAME = "target-broker";

    /** Where the build puts it with all that it needs. */
    private static final String LIBRARY = "target-broker/target/broker/lib";

    /** The same in an unpacked release. */
    private static final String RELEASED_LIBRARY = "broker/lib";

    static Optional<Target> parse(String text) {
        return text.equals(NAME) ? Optional.of(new OwnBroker()) : Optional.empty();
    }

    @Override
    public String family() {
        return NAME;
    }

    /**
     * Its jars, below the folder that the property {@code sunder.home} names, or else below this folder or the one above.
     *
     * @throws ClusterException if it is not built
     */
    public static List<Path> jars() {
        String home = System.getProperty("sunder.home", "");
        List<Path> places = home.isEmpty() ? List.of(Path.of(""), Path.of("..")) : List.of(Path.of(home));
        for (Path place : places) {
            for (String folder : List.of(LIBRARY, RELEASED_LIBRARY)) {
                Path library = place.resolve(folder).toAbsolutePath().normalize();
                if (Files.isDirectory(library)) {
                    return ApacheKafka.jarsIn(library);
                }
            }
        }
        throw new ClusterException("the target broker is not built: there is no directory " + LIBRARY + " below "
                + places.get(0).toAbsolutePath()
                + "; start Sunder by its script, which builds it, or build it in a checkout (mvn package -DskipTests)"
                + " and name that, or an unpacked release, by -Dsunder.home=DIR");
    }

    @Override
    public List<Path> jars(Path cacheDirectory, ClusterProgress progress) {
        return jars();
    }

    @Override
    public Server server() {
        return new Server(
                "io.sunder.broker.TargetBroker", List.of("-Dorg.slf4j.simpleLogger.logFile=System.out"), 96, 96);
    }

    @Override
    public LogPatterns logPatterns() {
        LogPatterns kafka = LogPatterns.KAFKA;
        return new LogPatterns(
                kafka.stamp(),
                kafka.role(),
                kafka.truncation(),
                kafka.decisive(),
                Pattern.compile(kafka.trouble() + "(?!.* is not a setting of this broker)"));
    }

    @Override
    public List<String> replicationClasses() {
        return Stream.of("replica", "log", "controller", "transaction")
                .map(room -> "io.sunder.broker." + room + ".*")
                .toList();
    }

    @Override
    public List<Path> sources(ClusterProgress progress) {
        return List.of(jars().get(0).resolveSibling("../../../src/main/java").normalize());
    }

    @Override
    public Image image() {
        return new Image(Optional.empty(), "sunder/target-broker:local", "/opt/target-broker/lib");
    }

    @Override
    public List<String> aloneInContainer() {
        return List.of("--override", "listeners=PLAINTEXT://:9092,CONTROLLER://localhost:0");
    }

    @Override
    public Map<String, String> files(NodePlace place, Map<String, String> overrides) {
        return KafkaConfiguration.files(place, overrides);
    }

    @Override
    public void requireControllers(int count) {
        if (count > 1) {
            throw new ClusterException("the target broker has a single controller, not " + count
                    + "; set controllers: 1, or run the scenario against kafka");
        }
    }

    @Override
    public Set<String> lacks() {
        return Set.of("share groups");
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
