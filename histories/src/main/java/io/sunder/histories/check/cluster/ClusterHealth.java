package io.sunder.histories.check.cluster;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.AbandonedFetches;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.UnknownReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks the observer's {@code node}, {@code recovery} and {@code quorum} events. It needs no records, so it runs after
 * all passes.
 */
public final class ClusterHealth {
    private static final int MAX_LISTED = 10;

    private ClusterHealth() {}

    /** Judges the node exits, the recovery report and the quorum of a history. Every finding is an example. */
    public static void check(RunEvidence run, Report report) {
        AbandonedFetches abandoned = new AbandonedFetches(run.history(), run.trace());
        abandoned.untilTheEnd().stream()
                .limit(MAX_LISTED)
                .forEach(fetch -> report.untested(
                        Guarantee.REPLICATION,
                        "the later records of " + fetch.partition() + " on broker " + fetch.node(),
                        "it stopped fetching after " + fetch.grounds().text()));
        findings(run.history(), abandoned, report::add)
                .forEach(finding -> report.add(finding.aloneAt(
                        run.history().times().time(finding.events().get(0)))));
    }

    /**
     * Returns whether the cluster failed to heal a fault after one of the fault's own nodes had violated a guarantee.
     * The failure is then part of that violation: a leader that ignores its removal, for example, cannot be added
     * again.
     */
    public static boolean explainsFailedHeal(HistoryIndex history, RecordedFault fault) {
        return history.faults().healFailedInCluster(fault)
                && findings(history, new AbandonedFetches(history, TraceFile.none()), reason -> {}).stream()
                        .filter(finding -> finding.ruling().anomalyClass() == AnomalyClass.VIOLATION)
                        .filter(finding -> fault.targets().contains(finding.place()))
                        .anyMatch(finding -> finding.events().stream()
                                .allMatch(event -> event > fault.beginIndex() && event < fault.endEventOrNever()));
    }

    private static List<Anomaly> findings(
            HistoryIndex history, AbandonedFetches abandoned, Consumer<UnknownReason> unknown) {
        ClusterTimeline cluster = history.cluster();
        List<RecordedFault> faults = cluster.faults().all();
        List<Anomaly> findings = new ArrayList<>();
        new NodeExits(cluster.incarnations()).check(faults, findings::add, unknown);
        findings.addAll(OfflineLogDirs.check(cluster.incarnations(), faults));
        Set<Integer> failed = cluster.incarnations().exits().stream()
                .filter(exit -> cluster.incarnations().isLast(exit) && isViolation(exit, findings))
                .map(Exit::node)
                .collect(Collectors.toSet());
        boolean controllerFailed = cluster.incarnations().controllers().stream().anyMatch(failed::contains);
        cluster.recoveries()
                .forEach(recovery -> new RecoveryStalls(
                                recovery.report(),
                                recovery.reportEvent(),
                                faults,
                                history.cluster(),
                                failed,
                                controllerFailed,
                                abandoned,
                                recovery.report().outage().isEmpty() && history.requiresProgress())
                        .check(findings::add, unknown));
        new QuorumHealth(history, findings::add, unknown).check(failed);
        return findings;
    }

    private static boolean isViolation(Exit exit, List<Anomaly> findings) {
        return findings.stream()
                .anyMatch(finding -> finding.ruling().anomalyClass() == AnomalyClass.VIOLATION
                        && finding.events().contains(exit.exitedEvent()));
    }
}
