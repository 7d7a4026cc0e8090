package io.sunder.extension.hunt;

import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.extension.hunt.reference.Reference;
import io.sunder.harness.broker.PropertyNames;
import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.TestedBuild;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The settings of a {@link Hunt}. The constructor throws {@link UsageException} if they cannot be used.
 *
 * @param target the system under test
 * @param properties node properties and planted defects, which override those that the hunt generates; a {@code base}
 *     has its own
 * @param faults additional faults to draw, as {@code --fault} accepts them
 * @param features the features and fault templates that every episode has, or none
 * @param budget no episode or run of triage starts after this time
 * @param jobs the number of concurrent clusters or simulations
 * @param baseline the known findings, which are listed but do not fail the hunt
 * @param firstOnly whether to end at the first violation, without shrinking it
 * @param directory receives the results and the summaries
 * @param shard this machine's share of the episodes, if the hunt runs on several machines
 * @param choice the runtime, on which each episode has its own cluster
 * @param base the scenario whose cluster, topics and workload every episode keeps; without one, they are random
 * @param reference the build with which new findings are compared
 */
public record HuntSettings(
        Target target,

        Map<String, String> properties,
        List<String> faults,
        FeatureChoice features,
        Duration budget,
        int jobs,
        long seed,
        Baseline baseline,
        boolean firstOnly,
        Path directory,
        Optional<WorkShard> shard,
        RuntimeChoice choice,
        Optional<Scenario> base,
        Optional<Reference> reference) {

    /** The scenario to which the options are applied if the user names none. */
    static final String BLANK_SCENARIO = "name: " + Hunt.NAME;

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    /** Normalizes the properties. */
    public HuntSettings {
        UsageException.requireAtLeast(1, "--jobs", jobs);
        choice.engine().ifPresent(choice.orDefault()::requireFits);
        try {
            if (target.existingCluster().isPresent()) {
                throw new UsageException(
                        "a hunt must be able to start its own clusters; describe yours in a target file");
            }
            List<String> misspelt = PropertyNames.misspelt(List.of(target), properties.keySet());
            if (!misspelt.isEmpty()) {
                throw new UsageException(String.join("\n", misspelt));
            }
            properties = ClusterSpec.of(target).withProperties(properties).properties();
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        faults = List.copyOf(faults);
    }

    /** Creates the settings of a hunt whose episodes have random features. */
    public HuntSettings(
            String target,
            Map<String, String> properties,
            List<String> faults,
            FeatureChoice features,
            Duration budget,
            int jobs,
            long seed,
            Baseline baseline,
            boolean firstOnly,
            Path directory,
            Optional<WorkShard> shard,
            ClusterRuntime runtime) {
        this(
                UsageException.wrapInvalid(() -> Target.parse(target)),
                properties,
                faults,
                features,
                budget,
                jobs,
                seed,
                baseline,
                firstOnly,
                directory,
                shard,
                RuntimeChoice.NONE.on(runtime),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns where the nodes run. */
    public ClusterRuntime runtime() {
        return choice.orDefault();
    }

    /** Returns a scenario on this hunt's target, without its own faults. */
    ScenarioDocument withoutFaults(Scenario scenario) {
        return scenario.inFull().without("faults").without("nemesis").withTarget(target.toString());
    }

    /** Returns how an episode is run. */
    RunSettings episode(Scenario scenario) {
        return choice.settings(scenario, new RunStore(directory).root(), READY_TIMEOUT);
    }

    /** Returns whether the episodes record which code of the server they reach. */
    boolean measuresCoverage() {
        return base.isEmpty() && !runtime().mayUseImages() && target.jvm().isPresent();
    }

    /** Returns whether a program under test, such as an application, can change although {@link #identity} does not. */
    boolean mayChangeUnnoticed() {
        return runtime().mayUseImages()
                || !base.map(TestedBuild::of)
                        .orElseGet(() -> TestedBuild.of(target))
                        .unidentified()
                        .isEmpty();
    }

    /** Returns what must not change when the hunt resumes. */
    JobIdentity identity() {
        JobIdentity own = episodesIdentity().with("--seed", Long.toString(seed));
        return reference.map(other -> other.addTo(own)).orElse(own);
    }

    /** Returns what decides the episodes and their results, apart from the seed. */
    JobIdentity episodesIdentity() {
        Scenario kept = withoutFaults(base.orElseGet(() -> ScenarioFile.parse(Hunt.NAME, BLANK_SCENARIO)))
                .withAll("properties", properties)
                .compile();
        JobIdentity identity = JobIdentity.of(episode(kept));
        if (base.isEmpty()) {
            identity = identity.withOnlyProperties();
        }
        for (int i = 0; i < faults.size(); i++) {
            identity = identity.with("--fault " + (i + 1), faults.get(i));
        }
        return identity.with("--with", new TreeSet<>(features.required()).toString())
                .with("--without", new TreeSet<>(features.excluded()).toString());
    }
}
