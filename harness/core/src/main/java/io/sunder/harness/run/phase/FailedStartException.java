package io.sunder.harness.run.phase;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.NeverReadyException;
import io.sunder.harness.cluster.evidence.ServerLogs;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.fault.nemesis.StartFaults;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.plan.RunHeader;
import io.sunder.harness.run.plan.RunProvenance;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.history.event.NodeEvent;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Thrown when a cluster does not become ready. No client has run, but the run directory still gets a history that
 * records the failure, the nodes' log lines and a schedule.
 */
public final class FailedStartException extends ClusterException {
    private static final long serialVersionUID = 1L;

    private final String summary;
    private final transient List<NodeEvent> nodeEvents;
    private final transient StartFaults faults;

    FailedStartException(NeverReadyException cause, StartFaults faults) {
        super(cause.getMessage(), cause);
        this.summary = cause.summary();
        this.nodeEvents = cause.events();
        this.faults = faults;
    }

    /** Writes the run's files, so that it can be checked, reported and replayed like any other run. */
    public void record(RunSettings settings, RunDirectory directory, Console console, Clock clock) {
        Scenario scenario = settings.scenario();
        ClusterSpec cluster = settings.cluster();
        Provenance provenance = RunProvenance.of(settings, RunProvenance.RunningNodes.UNKNOWN, Optional.empty());
        HistoryHeader header = RunHeader.of(scenario, directory, RunHeader.EffectiveSettings.UNKNOWN, provenance);
        try (RunJournal journal = new RunJournal(directory.history(), header, console, clock)) {
            faults.writeTo(journal::fault);
            nodeEvents.forEach(journal::node);
            console.note(Advice.ALSO_DECIDED.of(getMessage()));
            journal.note(NoteKind.NEVER_READY, List.of(summary));
            new ServerLogs(
                            directory.path(),
                            new ServerLogs.LogPositions(
                                    directory.path(), cluster.topology().hosts()),
                            cluster.target().logPatterns(),
                            journal.started(),
                            false,
                            (partition, event) -> {})
                    .poll(journal.elapsed());
        }
        Seal.writeSchedule(
                directory,
                settings.runtime(),
                new ScheduleFile(settings, partition -> List.of())
                        .text(faults.injected(), scenario.limits().time(), Map.of()));
    }
}
