package io.sunder.histories.check.impact;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.impact.SendTotals.Part;
import io.sunder.histories.check.index.FaultPeriods;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Percentile;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultImpact;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Detects {@code slow-sends}: a percentile of the latency exceeds the header's limit. Each fault, each recovery and the
 * time without faults is judged by itself, so that a long run cannot hide a slow part. A send that was not acknowledged
 * counts as slower than any limit; otherwise a timeout would improve the percentile.
 */
public final class LatencyLimits {
    /** The place of the findings, which concern all partitions. */
    private static final String SENDS = "sends";

    private LatencyLimits() {}

    public static void check(RunEvidence run, Report report) {
        HistoryIndex history = run.history();
        Map<Percentile, Long> limits = history.expectations().progress().sendMs();
        if (limits.isEmpty() || !history.expectations().complete()) {
            return;
        }
        Map<Part, SendTotals> parts = SendTotals.byPart(history);
        long timed = parts.values().stream().mapToLong(SendTotals::timed).sum();
        if (timed == 0 || !history.times().advances()) {
            undecided(report, "no send has a latency");
            return;
        }
        report.compared(Guarantee.AVAILABILITY, timed, "send", "%s within the latency limit");
        long rate = history.expectations()
                .load()
                .filter(HistoryHeader.Load::openLoop)
                .map(HistoryHeader.Load::rate)
                .orElse(0L);
        parts.forEach((part, sends) -> limits.forEach((percentile, limitMs) -> {
            // Sunder itself pauses the producers during a long recovery.
            long missing = part.recovery() ? 0 : sends.neverInvoked(rate);
            Optional<String> excess = excess(sends, 0, percentile, limitMs);
            if (excess.isPresent()) {
                report.add(anomaly(history, part, excess.get()));
            } else if (sends.wasSuspended()) {
                undecided(report, when(history, part) + "the harness was suspended");
            } else if (excess(sends, missing, percentile, limitMs).isPresent()) {
                undecided(
                        report,
                        when(history, part)
                                + String.format(Locale.ROOT, "%,d sends were due but never invoked", missing));
            }
        }));
    }

    private static void undecided(Report report, String reason) {
        report.add(MissingEvidence.of("the latency limit", reason, Guarantee.AVAILABILITY));
    }

    private static Optional<String> excess(SendTotals sends, long missing, Percentile percentile, long limitMs) {
        long all = sends.timed() + sends.unacknowledged() + missing;
        long rank = (long) Math.ceil(all * percentile.percent() / 100);
        String limit = ", although the limit for " + percentile.json() + " is " + FaultImpact.time((double) limitMs);
        if (rank > sends.timed()) {
            return Optional.of(
                    String.format(Locale.ROOT, "%,d of %,d sends were not acknowledged", all - sends.timed(), all)
                            + limit);
        }
        double ms = all == 0 ? 0 : sends.latencyMs(100.0 * rank / sends.timed());
        return ms > limitMs
                ? Optional.of("the " + percentile.json() + " of sends was " + FaultImpact.time(ms) + limit)
                : Optional.empty();
    }

    private static List<RecordedFault> faults(HistoryIndex history, Part part) {
        return part.period() == FaultPeriods.WITHOUT_FAULTS
                ? List.of()
                : history.faultPeriods().all().get(part.period()).faults();
    }

    private static String when(HistoryIndex history, Part part) {
        String names = faults(history, part).stream()
                .map(fault -> fault.id() + " (" + fault.kind() + ")")
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "without faults, " : (part.recovery() ? "after " : "during ") + names + ", ";
    }

    private static Anomaly anomaly(HistoryIndex history, Part part, String text) {
        List<RecordedFault> faults = faults(history, part);
        long event = faults.isEmpty() ? 0 : faults.get(0).beginIndex();
        Ruling ruling = history.cluster()
                .incarnations()
                .outOfMemory()
                .map(Ruling::undecided)
                .orElse(Ruling.FORBIDDEN);
        return Anomaly.of(AnomalyKind.SLOW_SENDS, ruling, SENDS, () -> when(history, part) + text, event)
                .aloneAt(history.times().time(event));
    }
}
