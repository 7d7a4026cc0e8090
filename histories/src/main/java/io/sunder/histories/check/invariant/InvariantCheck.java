package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.FindingContext;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.UnknownReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of checking the replication invariants on the trace of a history.
 *
 * @param findings the violations by kind, in the order of their first faulty steps. Each violation is an example,
 *     because a partition has at most three
 * @param unknown the reason why the trace could not be checked, if there is one
 * @param warnings what was not checked, because the run recorded no trace, or the trace is incomplete
 */
public record InvariantCheck(List<Findings> findings, List<UnknownReason> unknown, List<String> warnings) {
    /**
     * Checks a trace.
     *
     * @param history provides the contracts, and the faults that excuse a loss of data
     * @param violations the violations that the history shows without the trace
     */
    public static InvariantCheck of(HistoryIndex history, List<Findings> violations, TraceFile trace) {
        TraceMonitor monitor = new TraceMonitor(history);
        List<UnknownReason> unknown = new ArrayList<>();
        Optional<TraceSummary> summary = Optional.empty();
        try {
            summary = Optional.of(trace.read(monitor));
        } catch (HistoryException e) {
            unknown.add(new UnknownReason(
                    UnknownReason.Kind.HISTORY_TRUNCATED, "the protocol trace is damaged: " + e.getMessage()));
        } catch (RuntimeException e) {
            unknown.add(new UnknownReason(
                    UnknownReason.Kind.CHECKER_CRASHED, "the checker for replication invariants crashed: " + e));
        }
        Set<String> unavailable = violations.stream()
                .filter(found -> found.kind() == AnomalyKind.UNAVAILABLE)
                .flatMap(found -> found.byPartition().keySet().stream())
                .collect(Collectors.toSet());
        Map<AnomalyKind, List<BrokenInvariant>> byKind = monitor.violations(unavailable).stream()
                .collect(Collectors.groupingBy(BrokenInvariant::kind, LinkedHashMap::new, Collectors.toList()));
        return new InvariantCheck(
                byKind.values().stream()
                        .map(ofKind -> findings(history, ofKind))
                        .toList(),
                List.copyOf(unknown),
                Stream.of(notRecorded(trace, summary), uncheckedPart(monitor, summary), uncheckedPartitions(monitor))
                        .flatMap(Optional::stream)
                        .toList());
    }

    /** A run that records nothing leaves a trace file with the reason. A plain history has no file, and no warning. */
    private static Optional<String> notRecorded(TraceFile trace, Optional<TraceSummary> summary) {
        return summary.filter(end -> trace.path().isPresent() && end.status() == TraceSummary.Status.ABSENT)
                .map(end -> "replication invariants not checked: " + end.reason());
    }

    private static Optional<String> uncheckedPart(TraceMonitor monitor, Optional<TraceSummary> summary) {
        return monitor.gap()
                .map(gap -> Extent.seconds(gap.timeNanos()) + ", where the trace has a gap: " + gap.detail())
                .or(() -> summary.filter(end -> end.status() == TraceSummary.Status.TRUNCATED)
                        .map(end -> Extent.seconds(end.endNanos()) + ", where the trace ends: " + end.reason()))
                .filter(unused -> monitor.mayApply())
                .map(until -> "the replication invariants were checked only until " + until);
    }

    private static Optional<String> uncheckedPartitions(TraceMonitor monitor) {
        Map<String, TraceMessage> fetches = monitor.unexplainedFetches();
        return fetches.values().stream()
                .min(Comparator.comparingLong(TraceMessage::sequence))
                .map(first -> "the replication invariants of " + String.join(", ", fetches.keySet())
                        + " were checked only until " + Extent.seconds(first.timeNanos())
                        + ", where a follower fetched in a leader epoch that the trace does not show");
    }

    private static Findings findings(HistoryIndex history, List<BrokenInvariant> violations) {
        return new Findings(
                violations.get(0).kind(),
                AnomalyClass.VIOLATION,
                violations.size(),
                violations.stream().collect(Collectors.groupingBy(BrokenInvariant::partition, Collectors.counting())),
                Map.of(),
                violations.size(),
                violations.stream().map(found -> example(history, found)).toList(),
                violations.stream().map(InvariantCheck::extent).toList());
    }

    private static AnomalyExample example(HistoryIndex history, BrokenInvariant found) {
        long event = Math.max(0, found.eventsBefore() - 1);
        return new AnomalyExample(
                found.partition(),
                found.offsets().map(range -> OptionalLong.of(range.first())).orElseGet(OptionalLong::empty),
                Optional.empty(),
                List.of(event),
                found.explanation(),
                Optional.empty(),
                new FindingContext(history).describe(found.partition(), event, event),
                Optional.of(found.step()));
    }

    private static Extent extent(BrokenInvariant found) {
        long nanos = found.step().timeNanos();
        return new Extent(found.partition(), 1, found.offsets().stream().toList(), nanos, nanos, nanos, List.of());
    }
}
