package io.sunder.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An installed JDK on which the simulator can run. The simulator depends on internals of the JDK, so it supports one
 * feature release.
 *
 * @param version the full version, such as {@code 25.0.3+9-LTS}
 */
public record SimulatorJdk(Path home, String version) {
    /** The supported feature release. */
    public static final int FEATURE = 25;

    /** The environment variable that names the JDK. If it is set, no other JDK is considered. */
    public static final String HOME_VARIABLE = "SUNDER_SIMULATION_JDK";

    /** The variables of GitHub's setup-java, and the usual one. */
    private static final List<String> OTHER_VARIABLES =
            List.of("JAVA_HOME_" + FEATURE + "_X64", "JAVA_HOME_" + FEATURE + "_ARM64", "JAVA_HOME");

    private static final List<String> SYSTEM_DIRECTORIES =
            List.of("/usr/lib/jvm", "/usr/lib64/jvm", "/usr/java", "/opt/java", "/opt");

    /** Where SDKMAN!, IntelliJ IDEA, Gradle, asdf and mise install JDKs, relative to the home directory. */
    private static final List<String> USER_DIRECTORIES = List.of(
            ".sdkman/candidates/java",
            ".jdks",
            ".gradle/jdks",
            ".asdf/installs/java",
            ".local/share/mise/installs/java");

    private static final Pattern VERSION =
            Pattern.compile("(?m)^JAVA_(?:RUNTIME_)?VERSION=\"(" + FEATURE + "\\b[^\"]*)\"");

    /** Finds a JDK through the environment, next to the running JDK, and in the usual installation directories. */
    public static Optional<SimulatorJdk> find() {
        Path running = Path.of(System.getProperty("java.home"));
        Path user = Path.of(System.getProperty("user.home", ""));
        List<Path> directories = new ArrayList<>(List.of(running.resolveSibling("")));
        SYSTEM_DIRECTORIES.forEach(directory -> directories.add(Path.of(directory)));
        USER_DIRECTORIES.forEach(directory -> directories.add(user.resolve(directory)));
        return find(System.getenv(), running, directories);
    }

    static Optional<SimulatorJdk> find(Map<String, String> environment, Path running, List<Path> directories) {
        String chosen = environment.getOrDefault(HOME_VARIABLE, "");
        if (!chosen.isEmpty()) {
            return at(Path.of(chosen));
        }
        Stream<Path> named =
                OTHER_VARIABLES.stream().filter(environment::containsKey).map(name -> Path.of(environment.get(name)));
        return Stream.of(Stream.of(running), named, directories.stream().flatMap(SimulatorJdk::entries))
                .flatMap(homes -> homes)
                .flatMap(home -> at(home).stream())
                .findFirst();
    }

    /** Says what to install if {@link #find} finds nothing. */
    public static String advice() {
        String chosen = System.getenv().getOrDefault(HOME_VARIABLE, "");
        return chosen.isEmpty()
                ? "no JDK " + FEATURE + " was found; install one, for example the package openjdk-" + FEATURE
                        + "-jdk-headless or Eclipse Temurin " + FEATURE + ", or set " + HOME_VARIABLE
                        + " to its directory"
                : HOME_VARIABLE + " is " + chosen + ", which is not a JDK " + FEATURE;
    }

    private static Stream<Path> entries(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted(Comparator.reverseOrder()).toList().stream();
        } catch (IOException | UncheckedIOException absent) {
            return Stream.empty();
        }
    }

    private static Optional<SimulatorJdk> at(Path home) {
        try {
            Matcher version = VERSION.matcher(Files.readString(home.resolve("release")));
            return version.find() && Files.isExecutable(home.resolve("bin/java"))
                    ? Optional.of(new SimulatorJdk(home.toRealPath(), version.group(1)))
                    : Optional.empty();
        } catch (IOException notAJdk) {
            return Optional.empty();
        }
    }
}
