package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the observer's {@code node}, {@code recovery} and {@code quorum} events. It needs no records, so it runs after all passes. */
public final class ClusterHealth {
    private final List<Finding> findings = new ArrayList<>();
    private final List<UnknownReason> unknown = new ArrayList<>();
    private final EventTimes times;

    private ClusterHealth(EventTimes times) {
        this.times = times;
    }

    /** Judges the node exits, the recovery report and the quorum of a history. */
    public static ClusterHealth check(HistoryIndex history) {
        ClusterHealth health = new ClusterHealth(history.times());
        ClusterTimeline cluster = history.cluster();
        List<RecordedFault> faults = cluster.faults().all();
        new NodeExits(cluster.incarnations()).check(faults, health.findings::add, health.unknown::add);
        health.findings.addAll(OfflineLogDirs.check(cluster.incarnations(), faults));
        Set<Integer> failed = cluster.incarnations().exits().stream()
                .filter(exit -> cluster.incarnations().isLast(exit) && health.isViolation(exit))
                .map(Exit::node)
                .collect(Collectors.toSet());
        boolean controllerFailed = cluster.incarnations().controllers().stream().anyMatch(failed::contains);
        cluster.recoveries()
                .forEach(recovery -> new RecoveryStalls(
                                recovery.report(), recovery.reportEvent(), faults, failed, controllerFailed)
                        .check(health.findings::add, health.unknown::add));
        new QuorumHealth(history, health.findings::add, health.unknown::add).check(failed);
        return health;
    }

    private boolean isViolation(Exit exit) {
        return findings.stream()
                .anyMatch(finding -> finding.anomalyClass() == AnomalyClass.VIOLATION
                        && finding.example().events().contains(exit.exitedEvent()));
    }

    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** Returns the reasons for an unknown verdict. */
    public List<UnknownReason> unknown() {
        return List.copyOf(unknown);
    }

    /** Returns a verdict with the results of this check added, and with at least one example of each finding. */
    public Verdict addTo(Verdict verdict) {
        Map<Findings, Findings> merged = new TreeMap<>(
                Comparator.comparing(Findings::kind).thenComparing(Findings::anomalyClass, Comparator.reverseOrder()));
        verdict.findings().forEach(found -> merged.put(found, found));
        findings.stream().map(this::summary).forEach(one -> merged.merge(one, one, ClusterHealth::merge));
        List<Findings> all = List.copyOf(merged.values());
        List<UnknownReason> reasons =
                Stream.concat(verdict.unknown().stream(), unknown.stream()).toList();
        return verdict.with(all, reasons, verdict.clients());
    }

    private Findings summary(Finding finding) {
        String subject = finding.example().partition();
        long nanos = times.time(finding.example().events().get(0));
        return new Findings(
                finding.kind(),
                finding.anomalyClass(),
                1,
                Map.of(subject, 1L),
                Map.of(),
                1,
                List.of(finding.example()),
                List.of(new Extent(subject, 1, List.of(), nanos, nanos, nanos, List.of())));
    }

    /** Keeps every example: there is at most one for each incarnation and partition. */
    private static Findings merge(Findings first, Findings second) {
        Map<String, Long> counts = new HashMap<>(first.byPartition());
        second.byPartition().forEach((subject, count) -> counts.merge(subject, count, Long::sum));
        return new Findings(
                first.kind(),
                first.anomalyClass(),
                first.count() + second.count(),
                counts,
                first.context(),
                first.contextSampleSize() + second.contextSampleSize(),
                Stream.concat(first.examples().stream(), second.examples().stream())
                        .toList(),
                Stream.concat(first.extents().stream(), second.extents().stream())
                        .toList());
    }
}
