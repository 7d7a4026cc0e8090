package io.sunder.harness.run.plan;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.broker.PropertyNames;
import io.sunder.harness.broker.QuorumSettings;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.verdict.Printable;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A scenario and the settings for running it.
 *
 * @param scenario the scenario, with command-line overrides applied
 * @param text the scenario's original YAML; saved in the run directory unless the scenario differs from it
 * @param store the directory that contains all runs
 * @param readyTimeout how long the start of the cluster may make no progress
 * @param images the images that the user has named
 * @param jvmOptions additional options for the nodes' JVMs
 * @param simulation applies only if the runtime runs in a worker
 */
public record RunSettings(
        Scenario scenario,
        String text,
        Path store,
        LinkEngine engine,
        Duration readyTimeout,
        ClusterRuntime runtime,
        ImageSettings images,
        List<String> jvmOptions,
        SimulationOptions simulation) {
    /** The default of {@code --ready-timeout}. */
    public static final Duration DEFAULT_READY_TIMEOUT = Duration.ofSeconds(60);

    /** The id of the random stream for random schedules. */
    private static final int RANDOM_SCHEDULE_STREAM = 0x5EED;

    /** A comment may contain a setting that was commented out. */
    private static final Pattern COMMENT = Pattern.compile("(?<!\\S)#.*");

    public RunSettings {
        scenario.requireSecrets();
    }

    /** Creates settings without additional JVM options. */
    public RunSettings(
            Scenario scenario,
            String text,
            Path store,
            LinkEngine engine,
            Duration readyTimeout,
            ClusterRuntime runtime,
            ImageSettings images) {
        this(scenario, text, store, engine, readyTimeout, runtime, images, List.of(), SimulationOptions.DEFAULT);
    }

    /** Creates settings for the default runtime. */
    public RunSettings(Scenario scenario, String text, Path store, LinkEngine engine, Duration readyTimeout) {
        this(scenario, text, store, engine, readyTimeout, Runtimes.byDefault(scenario), ImageSettings.none());
    }

    /** Returns these settings for another scenario and its YAML. */
    public RunSettings withScenario(Scenario scenario, String text) {
        return new RunSettings(scenario, text, store, engine, readyTimeout, runtime, images, jvmOptions, simulation);
    }

    /**
     * Returns these settings for another target as it is: without the planted defects and the node image of this one.
     */
    public RunSettings withUnmodifiedTarget(String target) {
        Map<String, String> properties = new HashMap<>(scenario.cluster().properties());
        properties.keySet().removeIf(name -> name.split("@", 2)[0].equals(BuiltInBroker.DEFECT_PROPERTY));
        Scenario other =
                scenario.withTarget(target).withCluster(scenario.cluster().withProperties(properties));
        ImageSettings kept = images.forOtherTargets();
        return new RunSettings(other, text, store, engine, readyTimeout, runtime, kept, jvmOptions, simulation);
    }

    /** Returns these settings with additional options for the nodes' JVMs. */
    public RunSettings withJvmOptions(List<String> options) {
        return new RunSettings(scenario, text, store, engine, readyTimeout, runtime, images, options, simulation);
    }

    /** Returns these settings with other options for a simulation. */
    public RunSettings withSimulation(SimulationOptions options) {
        return new RunSettings(scenario, text, store, engine, readyTimeout, runtime, images, jvmOptions, options);
    }

    /**
     * Returns a copy with the faults of the scenario's random nemesis: those that the target supports, unless there are
     * none.
     */
    public RunSettings withRandomFaults(Clock clock) {
        Scenario generated = scenario.withRandomFaults(clock.random(scenario.seed(), RANDOM_SCHEDULE_STREAM));
        Capabilities cluster = ScenarioCapabilities.of(generated);
        List<FaultSpec> supported = generated.faults().stream()
                .filter(spec -> scenario.faults().contains(spec)
                        || spec.missingIn(cluster).isEmpty())
                .toList();
        return withScenario(
                supported.size() == scenario.faults().size() ? generated : generated.withFaults(supported), text);
    }

    /**
     * Returns the specification of the cluster.
     *
     * @throws IllegalArgumentException with a user-facing message if the specification is invalid
     */
    public ClusterSpec cluster() {
        Target target = scenario.target();
        Map<String, String> properties = new HashMap<>();
        if (scenario.cluster().defaults() == Defaults.KAFKA) {
            properties.putAll(KafkaConfiguration.kafkaDefaults());
            properties.keySet().removeIf(name -> !target.supportsProperty(name));
        }
        properties.putAll(scenario.cluster().properties());
        MetadataLevel.of(scenario, target)
                .ifPresent(level -> properties.put(QuorumSettings.METADATA_VERSION, level.toString()));
        return ClusterSpec.of(target)
                .withBrokers(scenario.cluster().brokers())
                .withControllers(scenario.cluster().controllers())
                .withProperties(properties)
                .withSecurity(scenario.cluster().security())
                .withReadyTimeout(readyTimeout)
                .withJvmOptions(Stream.concat(new JvmSizing(scenario).nodeOptions().stream(), jvmOptions.stream())
                        .toList())
                .withFaultSupport(scenario.faultSupport());
    }

    /** Throws a {@link ScenarioException} that suggests a correction for each misspelt node property. */
    public void requireKnownProperties() {
        List<Target> targets = new ArrayList<>(List.of(scenario.target()));
        targets.addAll(scenario.faultSupport().additionalTargets());
        List<String> problems =
                PropertyNames.misspelt(targets, scenario.cluster().properties().keySet());
        if (!problems.isEmpty()) {
            throw new ScenarioException(scenario.name(), String.join("\n        ", problems));
        }
    }

    /** Returns YAML that reproduces the run. It includes command-line overrides and omits secrets. */
    public String scenarioFile() {
        boolean secrets = !scenario.withoutSecrets().equals(scenario);
        // The paths of an application are relative to the original file, so a copy must name that directory.
        if (!secrets && scenario.workload().application().isEmpty() && describesScenario(maskedText())) {
            return maskedText();
        }
        String comments = text.lines()
                .takeWhile(line -> line.startsWith("#"))
                .map(line -> Printable.line(SecretSettings.maskedText(line)) + "\n")
                .collect(Collectors.joining());
        return comments + ScenarioWriter.text(scenario);
    }

    /**
     * Returns the YAML as its author wrote it. Returns empty if it equals the {@link #scenarioFile}, has secrets, or
     * has other faults than the run.
     */
    public Optional<String> writtenFile() {
        try {
            Scenario written = ScenarioFile.parse("scenario.yaml", maskedText());
            return Optional.of(maskedText())
                    .filter(yaml -> written.equals(written.withoutSecrets())
                            && written.faults().equals(scenario.faults())
                            && !yaml.equals(scenarioFile()));
        } catch (ScenarioException e) {
            return Optional.empty();
        }
    }

    private String maskedText() {
        return COMMENT.matcher(text)
                .replaceAll(comment -> Matcher.quoteReplacement(SecretSettings.maskedText(comment.group())));
    }

    /** Masking can change the meaning of YAML, since a {@code #} may be inside a string. The result is sealed. */
    private boolean describesScenario(String yaml) {
        try {
            Scenario written = ScenarioFile.parse("scenario.yaml", yaml);
            return withNormalizedTarget(written).equals(withNormalizedTarget(scenario));
        } catch (ScenarioException e) {
            // The text may be valid only with the overrides, such as a fault on broker 5 with --brokers 5.
            return false;
        }
    }

    /** Normalizes the target, so that {@code kafka} equals {@code kafka:4.4.0}. */
    private static Scenario withNormalizedTarget(Scenario scenario) {
        return scenario.withTarget(scenario.target().toString());
    }
}
