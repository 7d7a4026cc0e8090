package io.sunder.harness.search.campaign;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.diagnosis.baseline.Baseline;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.search.reference.ComparedJob;
import io.sunder.harness.search.reference.Origin;
import io.sunder.harness.search.summary.CampaignPlan;
import io.sunder.harness.search.summary.CampaignPlan.CampaignCase;
import io.sunder.harness.search.trial.ResultFile;
import io.sunder.harness.search.trial.Trial;
import io.sunder.harness.search.trial.TrialKey;
import io.sunder.harness.search.trial.TrialListener;
import io.sunder.harness.search.trial.TrialResult;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Connects a campaign with its {@link ReferenceComparison}. Thread-safe. */
final class CampaignComparison implements ComparedJob {

    private final CampaignSources sources;
    private final Set<TrialKey> planned;
    private final WorkShard shard;
    private final Baseline baseline;
    private final ResultFile results;
    private final TrialListener listener;

    CampaignComparison(
            CampaignSources sources,
            CampaignPlan plan,
            WorkShard shard,
            Baseline baseline,
            ResultFile results,
            TrialListener listener) {
        this.sources = sources;
        this.planned = plan.cases().stream().map(CampaignCase::key).collect(Collectors.toSet());
        this.shard = shard;
        this.baseline = baseline;
        this.results = results;
        this.listener = listener;
    }

    static Origin origin(Trial trial) {
        Scenario scenario = trial.settings().scenario();
        String defects = scenario.cluster().properties().getOrDefault(BuiltInBroker.DEFECT_PROPERTY, "");
        return new Origin(scenario.name() + " " + scenario.target() + " " + defects, 0, scenario.seed());
    }

    @Override
    public String name() {
        return "campaign " + shard;
    }

    @Override
    public Optional<RunSettings> recreate(Origin origin) {
        return sources.settings().keySet().stream()
                .map(name -> sources.trial(new CampaignCase(name, origin.seed(), name)))
                .filter(trial -> origin(trial).equals(origin))
                .map(Trial::settings)
                .findFirst();
    }

    @Override
    public Baseline baseline() {
        return baseline;
    }

    @Override
    public TrialResult add(TrialResult result) {
        // The campaign's own run with that seed may pass, on real nodes or after any change of the build.
        TrialKey key = result.key();
        return results.add(
                planned.contains(key) ? result.withKey(new TrialKey(key.scenario() + "-earlier", key.seed())) : result);
    }

    @Override
    public void comparing(String state) {
        listener.comparing(state);
    }

    @Override
    public void compared(TrialResult result) {
        listener.compared(result);
    }
}
