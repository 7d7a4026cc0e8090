package io.sunder.harness.junit;

import io.sunder.harness.fault.Privilege;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.run.plan.ForeignChanges;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.VacuousParts;
import io.sunder.harness.run.trust.TrustPolicy;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Builds the settings of a test's run from its annotation and JUnit's configuration parameters. */
final class TestSettings {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Pattern INVOCATION = Pattern.compile("\\[test-template-invocation:#(\\d+)]$");
    private static final int MAX_NAME_LENGTH = 100;
    private static final String OWN_TOPIC = "sunder-workload";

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
        String source = annotation.scenario().isEmpty() ? "settings of " + test : annotation.scenario();
        ScenarioDocument written = ScenarioDocument.parse(source, text);
        Overrides overrides = overrides(annotation, test, parameter);
        if (annotation.scenario().isEmpty() && written.at("name").isEmpty()) {
            overrides = overrides.set(test, "name", directoryName(test));
        }
        Scenario read = overrides.compile(written);
        requireConsent(annotation, test, text, read);
        // This jar has relocated Kafka's classes, so their names differ from those in any other kafka-clients.
        if (read.workload().get(Workload.CLIENT).startsWith("java:")) {
            throw new ExtensionConfigurationException("@SunderTest of " + test
                    + " cannot use 'client: java:VERSION'; run such a scenario with 'sunder run'");
        }
        long seed =
                parameter.apply("sunder.seed").map(TestSettings::seed).orElse(read.seed() + invocation(uniqueId) - 1);
        boolean namesTopics =
                annotation.topics().length > 0 || written.at("topics").isPresent();
        Scenario scenario = withClientTopics(read, annotation, namesTopics)
                .withTarget(read.target().toString())
                .with("seed", seed)
                .withHeading("as run by the test " + test + ", seed " + seed)
                .compile();
        VacuousParts.refuse(scenario, scenario.target(), true);
        Map<String, String> images = new HashMap<>();
        for (String kind : List.of("kafka", "target-broker", "toxiproxy")) {
            parameter.apply("sunder.image." + kind).ifPresent(image -> images.put(kind, image));
        }
        String runtime =
                parameter.apply("sunder.runtime").orElse(annotation.runtime().optionName());
        RuntimeChoice choice = new RuntimeChoice(
                Optional.of(runtime).filter(name -> !name.isEmpty()).map(Runtimes::named),
                parameter.apply("sunder.toxiproxy").map(LinkEngine::parse),
                images,
                Optional.empty());
        RunSettings settings = choice.settings(
                scenario, Path.of(parameter.apply("sunder.store").orElseGet(TestSettings::store)), READY_TIMEOUT);
        if (settings.runtime().mayUseImages()
                && TestSettings.class.getResource("/org/testcontainers/DockerClientFactory.class") == null) {
            throw new ExtensionConfigurationException(
                    "@SunderTest of " + test
                            + " runs in containers on this machine; add org.testcontainers:testcontainers 2 to the test dependencies");
        }
        return settings;
    }

    /**
     * Requires consent to the privileges of a scenario file, which may have been downloaded. Settings in the annotation
     * are the test's own code, and need it only for what they change in an existing cluster.
     */
    private static void requireConsent(SunderTest annotation, String test, String text, Scenario read) {
        String source = annotation.scenario();
        List<Privilege> privileges = source.isEmpty()
                ? ForeignChanges.of(read)
                : Privileges.ofFile(ScenarioDocument.parse(source, text), read);
        if (!source.isEmpty() && !Files.isRegularFile(Path.of(source))) {
            TrustPolicy.strict().require(source, text, privileges);
        } else if (!annotation.trust() && TrustPolicy.strict().needsConsent(source, text, privileges)) {
            throw new ExtensionConfigurationException("@SunderTest of " + test + ": with your rights, "
                    + (source.isEmpty() ? "it" : source) + " would use:\n" + Privilege.describe(privileges)
                    + "\nIf you trust all of these, add trust = true to the annotation");
        }
    }

    /**
     * Adds the topics of the test's own clients, and {@link #OWN_TOPIC} if the workload would have none. The scenario's
     * default topic is kept only if a fault or an application may refer to it, because the test may use that name.
     */
    private static ScenarioDocument withClientTopics(Scenario scenario, SunderTest annotation, boolean namesTopics) {
        List<String> ofClients = List.of(annotation.clientTopics());
        boolean keepsNames = namesTopics
                || !scenario.faults().isEmpty()
                || scenario.workload().application().isPresent();
        Map<String, TopicSpec> topics = new LinkedHashMap<>();
        if (keepsNames) {
            for (TopicSpec topic : scenario.topics()) {
                boolean named = annotation.topics().length > 0 || ofClients.contains(topic.name());
                topics.put(topic.name(), named ? topic.withUnique(false) : topic);
            }
        }
        TopicSpec first = scenario.topics().get(0);
        Stream<String> own = ofClients.containsAll(topics.keySet()) ? Stream.of(OWN_TOPIC) : Stream.empty();
        Stream.concat(own, ofClients.stream())
                .forEach(name -> topics.putIfAbsent(
                        name,
                        new TopicSpec(
                                        name,
                                        first.partitions(),
                                        first.replicationFactor(),
                                        first.replicas(),
                                        first.config())
                                .withUnique(!scenario.startsNodes() && !ofClients.contains(name))));
        return scenario.document().withTopics(List.copyOf(topics.values()));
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
            return annotation.settings().isBlank()
                    ? "{}"
                    : annotation.settings().stripIndent();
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

    /** Returns what the annotation's attributes and the parameter {@code sunder.target} change in the scenario. */
    private static Overrides overrides(
            SunderTest annotation, String test, Function<String, Optional<String>> parameter) {
        UnaryOperator<String> attribute = name -> "@SunderTest(" + name + ") of " + test;
        Overrides overrides = Overrides.NONE
                .setIfGiven(attribute.apply("brokers"), "brokers", YamlMapping.unless(0, annotation.brokers()))
                .setIfGiven(attribute.apply("seed"), "seed", YamlMapping.unless(0L, annotation.seed()))
                .require(attribute.apply("require"), List.of(annotation.require()))
                .properties(attribute.apply("properties"), pairs(annotation.properties(), test));
        if (annotation.topics().length > 0) {
            List<?> topics = Stream.of(annotation.topics())
                    .map(topic -> keys(topic, test))
                    .toList();
            overrides = overrides.set(attribute.apply("topics"), "topics", topics);
        }
        if (annotation.racks().length > 0) {
            overrides = overrides.set(attribute.apply("racks"), "racks", List.of(annotation.racks()));
        }
        overrides = overrides
                .setIfGiven(
                        attribute.apply("workload"),
                        "workload.name",
                        annotation.workload().scenarioName())
                .setIfGiven(attribute.apply("rate"), "workload.rate", YamlMapping.unless(-1, annotation.rate()))
                .setIfGiven(
                        attribute.apply("producers"),
                        "workload.producers",
                        YamlMapping.unless(-1, annotation.producers()))
                .setIfGiven(
                        attribute.apply("consumers"),
                        "workload.consumers",
                        YamlMapping.unless(-1, annotation.consumers()))
                .setIfGiven(
                        attribute.apply("recordSize"),
                        "workload.record-size",
                        YamlMapping.unless(-1, annotation.recordSize()));
        overrides = withClient(overrides, attribute.apply("producer"), "producer", pairs(annotation.producer(), test));
        overrides = withClient(overrides, attribute.apply("consumer"), "consumer", pairs(annotation.consumer(), test));
        Optional<String> target = parameter.apply("sunder.target");
        if (target.isPresent()) {
            return overrides.target("sunder.target", target.get());
        }
        return annotation.target().isEmpty()
                ? overrides
                : overrides.target(attribute.apply("target"), annotation.target());
    }

    private static Overrides withClient(Overrides before, String origin, String client, Map<String, String> settings) {
        Overrides overrides = before;
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            overrides = overrides.set(origin, "workload." + client + "." + setting.getKey(), setting.getValue());
        }
        return overrides;
    }

    private static Map<String, Object> keys(Topic topic, String test) {
        ScenarioKeys keys = ScenarioKeys.of("name", topic.name()).with("partitions", topic.partitions());
        if (topic.replicationFactor() > 0) {
            keys = keys.with("replication-factor", topic.replicationFactor());
        }
        if (topic.replicas().length > 0) {
            keys = keys.with(
                    "replicas",
                    Collections.nCopies(
                            topic.partitions(),
                            IntStream.of(topic.replicas()).boxed().toList()));
        }
        return (topic.config().length > 0 ? keys.with("config", pairs(topic.config(), test)) : keys).values();
    }

    private static Map<String, String> pairs(String[] settings, String test) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            if (parts.length < 2) {
                throw new ExtensionConfigurationException(
                        "@SunderTest of " + test + " has the setting '" + setting + "'; expected NAME=VALUE");
            }
            pairs.put(parts[0].strip(), parts[1].strip());
        }
        return pairs;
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

    /** Returns which invocation of a repeated or parameterized test has a unique id, from 1. */
    static long invocation(String uniqueId) {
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
