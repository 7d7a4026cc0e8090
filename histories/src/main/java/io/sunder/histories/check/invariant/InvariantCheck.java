package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Checks the replication invariants on the protocol trace. The history provides the contracts and the faults. */
public final class InvariantCheck {
    private static final String INVARIANTS = "the invariants";

    private final TraceMonitor monitor;
    private final Supplier<TraceSummary> reading;

    /** Follows the next read of the trace, which another checker may start. */
    public InvariantCheck(HistoryIndex history, TraceFile trace) {
        monitor = new TraceMonitor(history);
        reading = trace.readLater(monitor);
    }

    /** Reports each violation as an example, because a partition has only a few, and what was not checked. */
    public void check(RunEvidence run, Report report) {
        Optional<String> problem = run.trace().problem();
        if (problem.isPresent()) {
            report.add(missing("the protocol trace " + problem.get()));
            return;
        }
        if (historyEndsEarly(run)) {
            report.add(MissingEvidence.ofTruncation("it ends before the checksum of its complete trace"));
        }

        try {
            TraceSummary summary = reading.get();
            monitor.finish(summary);
            reportCoverage(run.trace(), summary, monitor, report);
        } catch (HistoryException e) {
            // The checksum also holds for a trace with entries that only another release can parse.
            // What the earlier entries have proven is still reported.
            report.add(missing("the protocol trace cannot be read: " + e.getMessage()));
        }
        Set<String> unavailable = run.partitions().findings().stream()
                .filter(found -> found.kind() == AnomalyKind.UNAVAILABLE)
                .flatMap(found -> found.byPartition().keySet().stream())
                .collect(Collectors.toSet());
        monitor.violations(unavailable)
                .forEach(broken ->
                        report.add(broken.aloneAt(broken.step().orElseThrow().timeNanos())));
    }

    private static MissingEvidence missing(String why) {
        return MissingEvidence.of(INVARIANTS, why, Guarantee.REPLICATION);
    }

    /** A history that declares no end may be cut between lines. A run that completes its trace records the checksum. */
    private static boolean historyEndsEarly(RunEvidence run) {
        return run.history().faults().notes().traceChecksum().isEmpty()
                && run.history().summary().missing().isEmpty()
                && run.trace()
                        .fingerprint()
                        .filter(trace -> trace.history().isPresent() && trace.complete())
                        .isPresent();
    }

    /** Replication holds only if the invariants were checked in all partitions, until the end of the run. */
    private static void reportCoverage(TraceFile trace, TraceSummary summary, TraceMonitor monitor, Report report) {
        Optional<String> missing = whyIncomplete(trace, summary, monitor)
                .or(() -> unexplainedFetch(monitor))
                .or(() -> lastingDamage(monitor));
        Optional<String> lost = lostEvidence(summary, monitor);
        if (lost.isPresent()) {
            report.add(missing(lost.get()));
        } else if (missing.isPresent()) {
            report.untested(Guarantee.REPLICATION, INVARIANTS, missing.get());
        } else {
            report.compared(Guarantee.REPLICATION, monitor.followerFetches(), "fetch offset", "%s of followers");
        }
    }

    private static Optional<String> whyIncomplete(TraceFile trace, TraceSummary summary, TraceMonitor monitor) {
        if (summary.status() == TraceSummary.Status.ABSENT) {
            return Optional.of(
                    "there is no protocol trace" + (trace.path().isPresent() ? ": " + summary.reason() : ""));
        }
        return monitor.gap().map(TraceGap::describe).or(summary::earlyEnd);
    }

    /**
     * Returns why the check ended early, unless it was never possible: the nodes use another protocol, the recorded
     * part of the run shows no followers, or their fetches have no leader epochs.
     */
    private static Optional<String> lostEvidence(TraceSummary summary, TraceMonitor monitor) {
        if (monitor.gap().isPresent()) {
            return monitor.gap()
                    .filter(gap -> gap.losesEvidence() || monitor.followerFetches() > 0)
                    .map(TraceGap::describe);
        }
        if (summary.earlyEnd().isPresent() && (monitor.hasFollowers() || summary.messages() == 0)) {
            return summary.earlyEnd();
        }
        if (monitor.missedWrite().isPresent() && monitor.hasFollowers()) {
            return monitor.missedWrite().map(TraceGap::describe);
        }
        boolean missedEpoch = monitor.unexplainedFetches().values().stream()
                .anyMatch(message -> message.body() instanceof FetchApi.Request fetch
                        && fetch.partitions().stream().anyMatch(position -> position.currentLeaderEpoch() >= 0));
        return missedEpoch ? unexplainedFetch(monitor) : Optional.empty();
    }

    private static Optional<String> unexplainedFetch(TraceMonitor monitor) {
        Map<String, TraceMessage> fetches = monitor.unexplainedFetches();
        return fetches.values().stream()
                .min(Comparator.comparingLong(TraceMessage::sequence))
                .map(first -> "from " + Extent.seconds(first.timeNanos()) + " on, a follower of "
                        + String.join(", ", fetches.keySet())
                        + " fetched in a leader epoch that the trace does not show");
    }

    private static Optional<String> lastingDamage(TraceMonitor monitor) {
        List<Anomaly> damage = monitor.lastingDamage();
        return damage.stream()
                .findFirst()
                .map(first -> "the check of "
                        + damage.stream().map(Anomaly::place).collect(Collectors.joining(", "))
                        + " did not resume after the violation at "
                        + Extent.seconds(first.step().orElseThrow().timeNanos()));
    }
}
