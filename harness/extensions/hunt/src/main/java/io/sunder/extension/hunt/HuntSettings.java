package io.sunder.extension.hunt;

import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.extension.hunt.reference.Reference;
import io.sunder.harness.broker.PropertyNames;
import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.TestedBuild;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.ScenarioWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a {@link Hunt}. The constructor throws {@link UsageException} if they cannot be used.
 *
 * @param target the system under test, as {@code --target} accepts it
 * @param defects the ids of the defects to plant in the built-in broker
 * @param properties node properties, which override the hunt's own
 * @param faults additional faults to draw, as {@code --fault} accepts them
 * @param features the features and fault templates that every episode has, or none
 * @param budget no episode or run of a comparison starts after this time
 * @param jobs the number of concurrent clusters or simulations
 * @param baseline the known findings, which are listed but do not fail the hunt
 * @param firstOnly whether to end at the first violation, without shrinking it
 * @param directory receives the results and the summaries
 * @param shard this machine's share of the episodes, if the hunt runs on several machines
 * @param choice the runtime. Local processes are reused for many episodes; otherwise each has its own cluster
 * @param base the scenario whose cluster, topics and workload every episode keeps, each on a new cluster; without one,
 *     they are random
 * @param reference the build with which new findings are compared
 */
public record HuntSettings(
        String target,
        List<String> defects,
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

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    /** Normalizes the target, and adds the properties that switch the defects on. */
    public HuntSettings {
        UsageException.requireAtLeast(1, "--jobs", jobs);
        choice.engine().ifPresent(choice.orDefault()::requireFits);
        if (!defects.isEmpty() && !target.equals(DefectCatalogue.targetWith(defects))) {
            throw new UsageException("--defect needs --target " + DefectCatalogue.targetWith(defects));
        }
        try {
            Target parsed = Target.parse(target);
            if (parsed.existingCluster().isPresent()) {
                throw new UsageException(
                        "a hunt must be able to start its own clusters; describe yours in a target file");
            }
            List<String> misspelt = PropertyNames.misspelt(List.of(parsed), properties.keySet());
            if (!misspelt.isEmpty()) {
                throw new UsageException(String.join("\n", misspelt));
            }
            target = parsed.toString();
            defects = defects.stream().map(DefectCatalogue::canonicalId).toList();
            ClusterSettings planted = DefectCatalogue.plant(new ClusterSettings(3, 1, properties, Map.of()), defects);
            properties =
                    ClusterSpec.of(parsed).withProperties(planted.properties()).properties();
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        faults = List.copyOf(faults);
    }

    /** Creates the settings of a hunt whose episodes have random features. */
    public HuntSettings(
            String target,
            List<String> defects,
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
                target,
                defects,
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

    /** Returns the part of the description that depends on the runtime. */
    String describeRuntime() {
        if (runtime().mayUseImages()) {
            return ", in containers " + new TreeMap<>(choice.images());
        }
        return runtime().hasRealNodes() ? "" : ", runtime " + runtime().name();
    }

    /** Returns how an episode is run. */
    RunSettings episode(Scenario scenario, List<String> jvmOptions) {
        return choice.settings(scenario, "", directory.resolve(Hunt.CLUSTERS), READY_TIMEOUT)
                .withJvmOptions(jvmOptions);
    }

    /** Returns how a scenario is run for the comparison with the reference. Such a run may be kept as an episode's. */
    RunSettings comparison(Scenario scenario) {
        return choice.settings(scenario, "", new RunStore(directory).root(), READY_TIMEOUT);
    }

    /** Describes the settings that must not change when a hunt resumes. Omits secrets, and so the details of faults. */
    String describe() {
        TestedBuild build = base.map(scenario ->
                        TestedBuild.of(scenario.withFaults(List.of()).withTarget(target)))
                .orElseGet(() -> TestedBuild.of(Target.parse(target)));
        return target + ", build " + build.checksum() + describeChoices()
                + reference.map(other -> ", " + other.describe()).orElse("");
    }

    /** Describes what decides the episodes, apart from the seed and the code of the build. */
    String describeEpisodes() {
        return target + describeChoices();
    }

    private String describeChoices() {
        StringBuilder text = new StringBuilder(describeRuntime());
        base.ifPresent(scenario -> text.append(", scenario ").append(fingerprint(scenario)));
        text.append(", ").append(new TreeMap<>(SecretSettings.masked(properties)));
        faults.stream()
                .map(fault -> ", fault " + fault.replaceFirst("(?s):.*", ""))
                .sorted()
                .forEach(text::append);
        features.required().forEach(name -> text.append(", with ").append(name));
        features.excluded().forEach(name -> text.append(", without ").append(name));

        return text.toString();
    }

    /** Identifies what the episodes keep of a scenario. */
    private static String fingerprint(Scenario scenario) {
        String text = ScenarioWriter.portableText(scenario.withFaults(List.of()).withoutNemesis());
        return scenario.name() + " " + Integer.toHexString(text.hashCode());
    }
}
