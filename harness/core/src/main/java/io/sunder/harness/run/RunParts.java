package io.sunder.harness.run;

import io.sunder.harness.error.BestEffort;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.part.AgedTransactionalIds;
import io.sunder.harness.run.part.BrokerComparison;
import io.sunder.harness.run.part.CoordinatorQueries;
import io.sunder.harness.run.part.ExternalFinalRead;
import io.sunder.harness.run.part.IdlePartitions;
import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.phase.RunPartProvider;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.scenario.Scenario;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All {@link RunPart}s of a run. Each step is passed to the parts of the extensions first, so the core's own parts
 * collect their evidence last.
 */
final class RunParts implements RunPart {
    private final List<RunPart> parts = Stream.concat(
                    Extensions.of(RunPartProvider.class).stream().flatMap(provider -> provider.newParts().stream()),
                    Stream.of(
                            new CoordinatorQueries.Part(),
                            new AgedTransactionalIds.Part(),
                            new IdlePartitions(),
                            new ExternalFinalRead.Part(),
                            new BrokerComparison.Part()))
            .toList();

    @Override
    public List<Mismatch> validate(Scenario scenario, Capabilities cluster) {
        return parts.stream()
                .flatMap(part -> part.validate(scenario, cluster).stream())
                .toList();
    }

    @Override
    public void prepare(Scenario scenario, ClusterAdmin admin) throws InterruptedException {
        for (RunPart part : parts) {
            part.prepare(scenario, admin);
        }
    }

    @Override
    public void start(ActiveRun run) throws InterruptedException {
        for (RunPart part : parts) {
            part.start(run);
        }
    }

    @Override
    public void workloadStarted(ActiveRun run) throws InterruptedException {
        for (RunPart part : parts) {
            part.workloadStarted(run);
        }
    }

    @Override
    public void duringOutage(Set<Integer> down) throws InterruptedException {
        for (RunPart part : parts) {
            part.duringOutage(down);
        }
    }

    @Override
    public void afterHeal(ActiveRun run) throws InterruptedException {
        for (RunPart part : parts) {
            part.afterHeal(run);
        }
    }

    @Override
    public void finalEvidence(ActiveRun run, boolean complete) throws InterruptedException {
        for (RunPart part : parts) {
            part.finalEvidence(run, complete);
        }
    }

    @Override
    public void close() {
        BestEffort.forEach(parts, RunPart::close);
    }
}
