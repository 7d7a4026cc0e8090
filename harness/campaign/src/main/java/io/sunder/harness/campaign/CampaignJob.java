package io.sunder.harness.campaign;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.triage.TriagedJob;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A campaign as its triage sees it.
 *
 * @param planned the keys of the runs of all shards
 */
record CampaignJob(CampaignSources sources, Set<RunKey> planned, ResultFile journal, WorkShard shard, Baseline baseline)
        implements TriagedJob {

    static Origin origin(PlannedRun run) {
        Scenario scenario = run.settings().scenario();
        String defects = scenario.cluster().properties().getOrDefault(BuiltInBroker.DEFECT_PROPERTY, "");
        return new Origin(
                scenario.name() + " " + scenario.namedTarget() + " " + defects, 0, scenario.seed(), scenario.seed());
    }

    @Override
    public String name() {
        return "campaign " + shard;
    }

    @Override
    public boolean isSample() {
        return false;
    }

    @Override
    public Optional<RunSettings> recreate(Origin origin) {
        return sources.names().stream()
                .map(name -> sources.plan(new RunKey(name, origin.number())))
                .filter(run -> origin(run).work().equals(origin.work()))
                .map(PlannedRun::settings)
                .findFirst();
    }

    /**
     * Returns a key that no planned or saved run has. The added result must not replace another run with its seed: on
     * real nodes, or after any change of the build, that run may pass or find something else.
     */
    @Override
    public RunKey keyOfAdded(RunKey own) {
        RunKey key = own;
        while (planned.contains(key) || !journal.latest(List.of(key)).isEmpty()) {
            key = key.asEarlier();
        }
        return key;
    }
}
