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
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A scenario and the settings for running it.
 *
 * @param scenario the scenario, with command-line overrides applied
 * @param store the directory that contains all runs
 * @param readyTimeout how long the start of the cluster may make no progress
 * @param images the images that the user has named
 * @param jvmOptions additional options for the nodes' JVMs
 * @param simulation applies only if the runtime runs in a worker
 */
public record RunSettings(
        Scenario scenario,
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

    public RunSettings {
        ScenarioSecrets.require(scenario);
    }

    /** Creates settings without additional JVM options. */
    public RunSettings(
            Scenario scenario,
            Path store,
            LinkEngine engine,
            Duration readyTimeout,
            ClusterRuntime runtime,
            ImageSettings images) {
        this(scenario, store, engine, readyTimeout, runtime, images, List.of(), SimulationOptions.DEFAULT);
    }

    /** Creates settings for the default runtime. */
    public RunSettings(Scenario scenario, Path store, LinkEngine engine, Duration readyTimeout) {
        this(scenario, store, engine, readyTimeout, Runtimes.byDefault(scenario), ImageSettings.none());
    }

    /** Returns these settings with another seed. */
    public RunSettings withSeed(long seed) {
        return withScenario(scenario.document().with("seed", seed).compile());
    }

    /** Returns these settings for another scenario. */
    public RunSettings withScenario(Scenario scenario) {
        return new RunSettings(scenario, store, engine, readyTimeout, runtime, images, jvmOptions, simulation);
    }

    /**
     * Returns these settings for another target as it is: without the planted defects and the node image of this one.
     */
    public RunSettings withUnmodifiedTarget(String target) {
        Scenario other = scenario.document()
                .withTarget(target)
                .withoutKeys("properties", name -> ClusterSpec.name(name).equals(BuiltInBroker.DEFECT_PROPERTY))
                .compile();
        ImageSettings kept = images.forOtherTargets();
        return new RunSettings(other, store, engine, readyTimeout, runtime, kept, jvmOptions, simulation);
    }

    /** Returns these settings with additional options for the nodes' JVMs. */
    public RunSettings withJvmOptions(List<String> options) {
        return new RunSettings(scenario, store, engine, readyTimeout, runtime, images, options, simulation);
    }

    /** Returns these settings with other options for a simulation. */
    public RunSettings withSimulation(SimulationOptions options) {
        return new RunSettings(scenario, store, engine, readyTimeout, runtime, images, jvmOptions, options);
    }

    /**
     * Returns a copy with the faults of the scenario's random nemesis: those that the target supports, unless there are
     * none.
     */
    public RunSettings withRandomFaults(Clock clock) {
        if (scenario.nemesis().isEmpty()) {
            return this;
        }
        Scenario generated = scenario.withRandomFaults(clock.random(scenario.seed(), RANDOM_SCHEDULE_STREAM));
        Capabilities cluster = ScenarioCapabilities.of(generated);
        List<FaultSpec> supported = generated.faults().stream()
                .filter(spec -> scenario.faults().contains(spec)
                        || spec.missingIn(cluster).isEmpty())
                .toList();
        return withScenario(
                supported.size() == scenario.faults().size()
                        ? generated
                        : generated.inRun(
                                generated.topics(),
                                generated.workload(),
                                generated.schedule().withFaults(supported),
                                Optional.empty()));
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
        return scenario.cluster()
                .withProperties(properties)
                .specOn(target)
                .withSecurity(scenario.cluster().security())
                .withReadyTimeout(readyTimeout)
                .withJvmOptions(Stream.concat(new JvmSizing(scenario).nodeOptions().stream(), jvmOptions.stream())
                        .toList())
                .withJars(scenario.cluster().jvm().jars())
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
}
