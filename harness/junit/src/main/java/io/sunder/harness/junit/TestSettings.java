package io.sunder.harness.junit;

import io.sunder.harness.broker.Target;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.TopicSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Builds the settings of a test's run from its annotation and JUnit's configuration parameters. */
final class TestSettings {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Pattern INVOCATION = Pattern.compile("\\[test-template-invocation:#(\\d+)]$");
    private static final Pattern OTHER_JAVA_CLIENT = Pattern.compile("(?m)^[^#\\n]*\\bclient\\W+java:");
    private static final int MAX_NAME_LENGTH = 100;

    private TestSettings() {}

    /**
     * Returns the settings of a test's run.
     *
     * @param test the test's {@link #name}, used for its run directory
     * @param uniqueId JUnit's unique id, which identifies the repetition
     * @param parameter looks up JUnit's configuration parameters
     * @throws RuntimeException if the annotation is invalid
     */
    static RunSettings of(
            SunderTest annotation, String test, String uniqueId, Function<String, Optional<String>> parameter) {
        String text = text(annotation, test);
        // The client process would run with this jar, and test its relocated kafka-clients instead of that version.
        if (OTHER_JAVA_CLIENT.matcher(text).find()) {
            throw new ExtensionConfigurationException("@SunderTest of " + test
                    + " cannot use 'client: java:VERSION'; run such a scenario with 'sunder run'");
        }
        String source = annotation.scenario().isEmpty() ? "settings of " + test : annotation.scenario();
        Scenario read = ScenarioFile.parse(source, text, cluster -> withBrokers(cluster, annotation.brokers()));
        String target = parameter
                .apply("sunder.target")
                .orElse(annotation.target().isEmpty() ? read.target() : annotation.target());
        long first = annotation.seed() == 0 ? read.seed() : annotation.seed();
        long seed = parameter.apply("sunder.seed").map(TestSettings::seed).orElse(first + invocation(uniqueId) - 1);
        Scenario scenario = withClientTopics(read, annotation, test)
                .withTarget(Target.parse(target).toString())
                .withSeed(seed);
        Map<String, String> images = new HashMap<>();
        for (String kind : List.of("kafka", "target-broker", "toxiproxy")) {
            parameter.apply("sunder.image." + kind).ifPresent(image -> images.put(kind, image));
        }
        String runtime = parameter.apply("sunder.runtime").orElse(annotation.runtime());
        RuntimeChoice choice = new RuntimeChoice(
                Optional.of(runtime).filter(name -> !name.isEmpty()).map(Runtimes::named),
                parameter.apply("sunder.toxiproxy").map(LinkEngine::parse),
                images,
                Optional.empty());
        RunSettings settings = choice.settings(
                scenario,
                "# as run by the test " + test + ", seed " + seed + "\n" + text,
                Path.of(parameter.apply("sunder.store").orElseGet(TestSettings::store)),
                READY_TIMEOUT);
        if (settings.runtime().mayUseImages()
                && TestSettings.class.getResource("/org/testcontainers/DockerClientFactory.class") == null) {
            throw new ExtensionConfigurationException(
                    "@SunderTest of " + test
                            + " runs in containers on this machine; add org.testcontainers:testcontainers 2 to the test dependencies");
        }
        return settings;
    }

    private static Scenario withClientTopics(Scenario scenario, SunderTest annotation, String test) {
        List<String> names = List.of(annotation.clientTopics());
        if (scenario.topics().stream().map(TopicSpec::name).allMatch(names::contains)) {
            throw new ExtensionConfigurationException(
                    "@SunderTest of " + test + ": clientTopics " + names
                            + " leave no topic for Sunder's workload; list another one in the settings, such as 'topics: [{name: background}]'");
        }
        TopicSpec first = scenario.topics().get(0);
        Stream<TopicSpec> added = names.stream()
                .distinct()
                .filter(name -> scenario.topics().stream().map(TopicSpec::name).noneMatch(name::equals))
                .map(name -> new TopicSpec(
                        name, first.partitions(), first.replicationFactor(), first.replicas(), first.config()));
        return scenario.withTopics(
                Stream.concat(scenario.topics().stream(), added).toList());
    }

    private static long seed(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ExtensionConfigurationException("sunder.seed is '" + text + "'; expected an integer", e);
        }
    }

    private static String text(SunderTest annotation, String test) {
        if (annotation.scenario().isEmpty()) {
            String settings = annotation.settings().stripIndent();
            // The name follows the test's own lines, so that errors in those lines keep their line numbers.
            return settings + "\n" + unlessIn(settings, "name", directoryName(test));
        }
        if (!annotation.settings().isEmpty()) {
            throw new ExtensionConfigurationException("@SunderTest of " + test
                    + " has both a scenario and settings; write the settings into the scenario");
        }
        Path file = Path.of(annotation.scenario());
        if (Files.isRegularFile(file)) {
            return ScenarioFile.text(file);
        }
        return ScenarioLibrary.text(annotation.scenario())
                .orElseThrow(() -> new ExtensionConfigurationException("@SunderTest of " + test + ": there is no file "
                        + file.toAbsolutePath() + ", and no such scenario; the library has: "
                        + String.join(", ", ScenarioLibrary.names())));
    }

    private static String unlessIn(String settings, String key, String value) {
        boolean present =
                Pattern.compile("(?m)^" + key + " *:").matcher(settings).find();
        return present ? "" : key + ": " + value + "\n";
    }

    private static ClusterSettings withBrokers(ClusterSettings cluster, int brokers) {
        return brokers == 0 ? cluster : cluster.withBrokers(brokers);
    }

    /** Returns a method's name with its enclosing classes, such as {@code OrdersTest.WithAcksOne.losesNothing}. */
    static String name(Class<?> test, String method) {
        String name = test.getSimpleName() + "." + method;
        for (Class<?> enclosing = test.getEnclosingClass();
                enclosing != null;
                enclosing = enclosing.getEnclosingClass()) {
            name = enclosing.getSimpleName() + "." + name;
        }
        return name;
    }

    private static String directoryName(String test) {
        String name = test.replaceAll("[^A-Za-z0-9._-]", "_");
        // A scenario name must start with a letter or digit, even after truncation.
        return name.substring(Math.max(0, name.length() - MAX_NAME_LENGTH)).replaceFirst("^[._-]", "x");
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
