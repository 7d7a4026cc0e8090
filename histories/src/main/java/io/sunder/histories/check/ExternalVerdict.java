package io.sunder.histories.check;

import io.sunder.histories.check.anomaly.ExternalWrites;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds the result of {@link ExternalWrites} to a verdict. */
final class ExternalVerdict {
    private ExternalVerdict() {}

    /** Returns the verdict unchanged if the run had no external clients. */
    static Verdict addTo(Verdict verdict, HistoryIndex history, TraceFile trace) {
        try {
            return ExternalWrites.check(history, trace, verdict.availability().keySet())
                    .map(result -> with(
                            verdict,
                            result.findings(),
                            result.unknown(),
                            Optional.of(result.coverage()).filter(ExternalVerdict::isRelevant)))
                    .orElse(verdict);
        } catch (RuntimeException e) {
            UnknownReason failure = new UnknownReason(
                    UnknownReason.Kind.CLIENTS_NOT_CHECKED, "the writes of your clients cannot be checked: " + e);
            return with(verdict, List.of(), List.of(failure), Optional.empty());
        }
    }

    /**
     * The check of an application's results says more than that of its writes, unless writes were lost or could not be
     * checked. A transaction that a killed instance did not commit is expected, and has no writes that must survive.
     */
    private static boolean isRelevant(ClientCoverage coverage) {
        return !coverage.processingChecked()
                || coverage.lost() > 0
                || coverage.unchecked().stream().anyMatch(part -> part.reason() != ClientCoverage.Reason.NOT_COMMITTED);
    }

    private static Verdict with(
            Verdict verdict, List<Findings> found, List<UnknownReason> unknown, Optional<ClientCoverage> coverage) {
        List<Findings> findings = new ArrayList<>(verdict.findings());
        for (Findings more : found) {
            int at = 0;
            while (at < findings.size()
                    && (findings.get(at).kind().isInvariant()
                            || CheckedPartitions.REPORT_ORDER.compare(findings.get(at), more) < 0)) {
                at++;
            }
            if (at < findings.size() && CheckedPartitions.REPORT_ORDER.compare(findings.get(at), more) == 0) {
                // The user's own records come first. Each example is a range of records, so all are kept.
                findings.set(
                        at,
                        CheckedPartitions.join(
                                findings.get(at),
                                more,
                                partition -> verdict.availability().containsKey(partition) ? 1 : 0,
                                Integer.MAX_VALUE));
            } else {
                findings.add(at, more);
            }
        }
        List<UnknownReason> reasons = new ArrayList<>(unknown);
        reasons.addAll(verdict.unknown());
        return verdict.with(findings, reasons, coverage);
    }
}
