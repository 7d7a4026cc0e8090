package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.RunException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Guarantee;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the runs of shrinking and confirming that show a violation which the original run lacks. The search only asks
 * whether they show its own symptom, and deletes them. Thread-safe.
 */
public final class OtherViolations {
    private final Baseline baseline;
    private final Path store;
    private final Consumer<RunSummary> kept;

    /** The names of the violations that are reported already, and of their causes. */
    private final Set<String> seen = new HashSet<>();

    /** Those names as they would be without the dumps, by which known bugs are recognized. */
    private final Set<String> seenWithoutDumps = new HashSet<>();

    /**
     * Creates a watcher that has seen no violation.
     *
     * @param store receives a copy of the first run with each other violation
     * @param kept receives the result of that run, with the copy as its directory
     */
    public OtherViolations(Baseline baseline, Path store, Consumer<RunSummary> kept) {
        this.baseline = baseline;
        this.store = store;
        this.kept = kept;
    }

    /** Notes that some violations of a run are reported already. */
    public synchronized void ignore(RunSummary run, List<ViolationGroup> groups) {
        for (ViolationGroup group : groups) {
            Signature own = group.signature();
            seen.add(FindingCause.nameOf(own));
            seen.add(FindingCause.of(group, run).name());
            seenWithoutDumps.add(FindingCause.nameOf(new Signature(own.anomaly(), own.facts(), own.error())));
        }
    }

    /** Returns a runner for the replays of a run. */
    public ParallelRunner watchReplays(ParallelRunner runner) {
        return watch(runner, _ -> true);
    }

    /** Returns a runner for the candidates that are derived from a scenario. */
    public ParallelRunner watchCandidates(ParallelRunner runner, Scenario original) {
        return watch(runner, candidate -> hasSettingsOf(original, candidate));
    }

    private ParallelRunner watch(ParallelRunner runner, Predicate<Scenario> hasOriginalSettings) {
        RunExecutor executor = runner.executor();
        return runner.with((planned, created) -> {
            boolean sameSettings = hasOriginalSettings.test(planned.settings().scenario());
            RunSummary result = executor.execute(planned, created);
            if (lacksDumps(planned)) {
                if (!hasOther(result, sameSettings, false)) {
                    return result;
                }
                RunSummary complete = executor.execute(planned.withFollowUp(FollowUp.REPORT), created);
                boolean repeated = complete.violations().equals(result.violations());
                (repeated ? result : complete).deleteRun();
                result = repeated ? complete : result;
            }
            keepIfOther(result, sameSettings);
            return result;
        });
    }

    private static boolean lacksDumps(PlannedRun run) {
        return run.settings().runtime().runsInWorker()
                && run.settings().simulation().followUp() == FollowUp.NONE;
    }

    private synchronized void keepIfOther(RunSummary result, boolean sameSettings) {
        if (hasOther(result, sameSettings, true)) {
            ignore(result, result.against(baseline).newFindings());
            String copy = result.directory()
                    .map(run -> RunException.wrapIo(run.path() + " cannot be copied", () -> copy(run.path(), result)))
                    .orElse("");
            kept.accept(result.movedTo(copy).against(baseline));
        }
    }

    /** One bug shows as several anomalies, so a further anomaly with a reported cause counts only if it is a loss. */
    private synchronized boolean hasOther(RunSummary result, boolean sameSettings, boolean hasDumps) {
        Predicate<String> isSeen = name -> seen.contains(name) || (!hasDumps && seenWithoutDumps.contains(name));
        return result.against(baseline).newFindings().stream()
                .filter(group -> sameSettings || !dependsOnSettings(group.signature()))
                .filter(group -> !isSeen.test(FindingCause.nameOf(group.signature())))
                .anyMatch(group -> group.signature().anomaly().isLoss()
                        || !isSeen.test(FindingCause.of(group, result).name()));
    }

    /**
     * Returns whether shrinking may have caused a violation itself, by removing a setting. Kafka's default may permit a
     * loss, be a timeout that exceeds the scenario's limits, or not fit the settings that remain.
     */
    private static boolean dependsOnSettings(Signature violation) {
        return violation.isAllowedBySettings() || violation.anomaly().guarantee() == Guarantee.AVAILABILITY;
    }

    private static boolean hasSettingsOf(Scenario original, Scenario candidate) {
        return candidate.cluster().equals(original.cluster())
                && Stream.of(Workload.PRODUCER, Workload.CONSUMER)
                        .allMatch(client -> candidate
                                .workload()
                                .get(client)
                                .equals(original.workload().get(client)))
                && candidate.topics().stream()
                        .allMatch(topic -> original.topics().stream()
                                .anyMatch(own -> own.name().equals(topic.name())
                                        && own.config().equals(topic.config())
                                        && own.replicationFactor() == topic.replicationFactor()));
    }

    private String copy(Path run, RunSummary result) throws IOException {
        Path copy = RunDirectory.create(store, result.key().scenario(), Instant.now())
                .path();
        RunStore.copyFiles(run, copy);
        return copy.toString();
    }
}
