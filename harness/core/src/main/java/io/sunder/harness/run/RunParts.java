package io.sunder.harness.run;

import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.application.ApplicationPart;
import io.sunder.harness.run.part.AgedTransactionalIds;
import io.sunder.harness.run.part.BrokerComparison;
import io.sunder.harness.run.part.CoordinatorQueries;
import io.sunder.harness.run.part.ExternalFinalRead;
import io.sunder.harness.run.part.MetadataWorkload;
import io.sunder.harness.run.part.RemotePrefixes;
import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.scenario.Scenario;
import java.util.List;
import java.util.Set;

/** The registry of all {@link RunPart}s. Each step is passed to all parts, in the order of the list. */
final class RunParts implements RunPart {
    private final List<RunPart> parts = List.of(
            new RemotePrefixes.Part(),
            new MetadataWorkload.Part(),
            new ApplicationPart(),
            new CoordinatorQueries.Part(),
            new AgedTransactionalIds.Part(),
            new ExternalFinalRead.Part(),
            new BrokerComparison.Part());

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
        Injection.healEach(parts, RunPart::close);
    }
}
