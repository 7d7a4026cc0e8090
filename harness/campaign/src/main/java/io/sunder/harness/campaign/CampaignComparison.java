package io.sunder.harness.campaign;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.Scenario;
import java.util.Optional;
import java.util.Set;

/** Connects a campaign with its {@link ReferenceBuild}. Thread-safe. */
final class CampaignComparison implements ComparedJob {

    private final CampaignSources sources;
    private final Set<RunKey> planned;
    private final WorkShard shard;
    private final Baseline baseline;
    private final ResultFile results;
    private final ResultListener listener;

    CampaignComparison(
            CampaignSources sources,
            CampaignPlan plan,
            WorkShard shard,
            Baseline baseline,
            ResultFile results,
            ResultListener listener) {
        this.sources = sources;
        this.planned = Set.copyOf(plan.entries());
        this.shard = shard;
        this.baseline = baseline;
        this.results = results;
        this.listener = listener;
    }

    static Origin origin(PlannedRun run) {
        Scenario scenario = run.settings().scenario();
        String defects = scenario.cluster().properties().getOrDefault(BuiltInBroker.DEFECT_PROPERTY, "");
        return new Origin(scenario.name() + " " + scenario.target() + " " + defects, 0, scenario.seed());
    }

    @Override
    public String name() {
        return "campaign " + shard;
    }

    @Override
    public Optional<RunSettings> recreate(Origin origin) {
        return sources.names().stream()
                .map(name -> sources.plan(new RunKey(name, origin.seed())))
                .filter(run -> origin(run).equals(origin))
                .map(PlannedRun::settings)
                .findFirst();
    }

    @Override
    public Baseline baseline() {
        return baseline;
    }

    @Override
    public RunSummary add(RunSummary result) {
        // The campaign's own run with that seed may pass, on real nodes or after any change of the build.
        RunKey key = result.key();
        return results.add(
                planned.contains(key) ? result.withKey(new RunKey(key.scenario() + "-earlier", key.seed())) : result);
    }

    @Override
    public void comparing(String state) {
        listener.comparing(state);
    }

    @Override
    public void compared(RunSummary result) {
        listener.compared(result);
    }
}
