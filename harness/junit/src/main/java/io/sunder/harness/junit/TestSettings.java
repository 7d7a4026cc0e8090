package io.sunder.harness.junit;

import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.run.LinkEngine;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.RunSettings.Containers;
import io.sunder.harness.run.RunSettings.RuntimeKind;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.target.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Makes of an annotation, and of what overrides it, the settings of one test's run. */
final class TestSettings {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Pattern INVOCATION = Pattern.compile("\\[test-template-invocation:#(\\d+)]$");
    private static final Pattern OTHER_JAVA_CLIENT = Pattern.compile("(?m)^[^#\\n]*\\bclient\\W+java:");
    private static final int LONGEST_NAME = 100;

    private TestSettings() {}

    /**
     * The settings.
     *
     * @param test the test's {@link #name}, which names its folder
     * @param uniqueId JUnit's, which tells the repetition
     * @param parameter JUnit's configuration parameters
     * @throws RuntimeException with a message for a person if the annotation asks for what can't be
     */
    static RunSettings of(
            SunderTest wanted, String test, String uniqueId, Function<String, Optional<String>> parameter) {
        String text = text(wanted, test);
        // Its process would get this jar, and test the renamed kafka-clients in it under another version's name.
        if (OTHER_JAVA_CLIENT.matcher(text).find()) {
            throw new ExtensionConfigurationException("@SunderTest of " + test
                    + " can't have 'client: java:VERSION'; run such a scenario with 'sunder run'");
        }
        String source = wanted.scenario().isEmpty() ? "settings of " + test : wanted.scenario();
        Scenario read = ScenarioFile.parse(source, text, cluster -> over(cluster, wanted.brokers()));
        String target =
                parameter.apply("sunder.target").orElse(wanted.target().isEmpty() ? read.target() : wanted.target());
        long first = wanted.seed() == 0 ? read.seed() : wanted.seed();
        long seed = parameter.apply("sunder.seed").map(TestSettings::seed).orElse(first + invocation(uniqueId) - 1);
        Scenario scenario = read.withTarget(Target.parse(target).toString()).withSeed(seed);
        return new RunSettings(
                scenario,
                "# as run by the test " + test + ", seed " + seed + "\n" + text,
                Path.of(parameter.apply("sunder.store").orElseGet(TestSettings::store)),
                new LinkEngine.Fitting(),
                READY_TIMEOUT,
                new Containers(
                        RuntimeKind.of(parameter.apply("sunder.runtime").orElse(wanted.runtime())),
                        ImageSettings.of(Map.of(), scenario.cluster().images(), System.getenv())));
    }

    private static long seed(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ExtensionConfigurationException("sunder.seed is '" + text + "'; a whole number was expected", e);
        }
    }

    private static String text(SunderTest wanted, String test) {
        if (wanted.scenario().isEmpty()) {
            String settings = wanted.settings().stripIndent();
            int replicas = wanted.brokers() == 0 ? 3 : Math.min(3, wanted.brokers());
            // Behind the test's own lines, so that a mistake in those is reported where it stands.
            return settings
                    + "\n"
                    + unlessIn(settings, "name", folder(test))
                    + unlessIn(
                            settings,
                            "topics",
                            "[{name: orders, partitions: 2, replication-factor: " + replicas
                                    + ", config: {min.insync.replicas: " + Math.min(2, replicas) + "}}]");
        }
        if (!wanted.settings().isEmpty()) {
            throw new ExtensionConfigurationException("@SunderTest of " + test
                    + " has both a scenario and settings; write the settings into the scenario");
        }
        Path file = Path.of(wanted.scenario());
        if (Files.isRegularFile(file)) {
            return ScenarioFile.text(file);
        }
        return ScenarioLibrary.text(wanted.scenario())
                .orElseThrow(() -> new ExtensionConfigurationException("@SunderTest of " + test + ": there is no file "
                        + file.toAbsolutePath() + ", and no such scenario; the library has: "
                        + String.join(", ", ScenarioLibrary.names())));
    }

    private static String unlessIn(String settings, String key, String value) {
        boolean there = Pattern.compile("(?m)^" + key + " *:").matcher(settings).find();
        return there ? "" : key + ": " + value + "\n";
    }

    private static ClusterSettings over(ClusterSettings cluster, int brokers) {
        return brokers == 0
                ? cluster
                : new ClusterSettings(
                        brokers, cluster.controllers(), cluster.properties(), cluster.images(), cluster.features());
    }

    /** A method with its class and those around it: {@code OrdersTest.WithAcksOne.losesNothing}. */
    static String name(Class<?> test, String method) {
        String name = test.getSimpleName() + "." + method;
        for (Class<?> around = test.getEnclosingClass(); around != null; around = around.getEnclosingClass()) {
            name = around.getSimpleName() + "." + name;
        }
        return name;
    }

    private static String folder(String test) {
        String name = test.replaceAll("[^A-Za-z0-9._-]", "_");
        // A scenario's name begins with a letter or digit, wherever this one is cut.
        return name.substring(Math.max(0, name.length() - LONGEST_NAME)).replaceFirst("^[._-]", "x");
    }

    private static long invocation(String uniqueId) {
        Matcher matcher = INVOCATION.matcher(uniqueId);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : 1;
    }

    private static String store() {
        if (Files.exists(Path.of("pom.xml"))) {
            return "target/sunder";
        }
        boolean gradle = Files.exists(Path.of("build.gradle")) || Files.exists(Path.of("build.gradle.kts"));
        return gradle ? "build/sunder" : "store";
    }
}
