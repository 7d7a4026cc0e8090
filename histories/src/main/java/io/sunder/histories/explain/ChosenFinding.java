package io.sunder.histories.explain;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.explain.Explainer.NoSuchRecordException;
import io.sunder.histories.explain.Explainer.Query;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The finding that a query selects, and the check that has found it. */
record ChosenFinding(CheckedHistory checked, Finding finding) {
    /** Without a choice, returns the first faulty step, or else the violation or allowed loss of the headline. */
    static ChosenFinding of(Path file, HistoryIndex historyIndex, Query.OfAnomaly query) {
        Predicate<Finding> candidate =
                finding -> query.partition().stream().allMatch(finding.example().partition()::equals)
                        && query.choice()
                                .map(choice -> choice.matches(finding))
                                .orElse(finding.anomalyClass() == AnomalyClass.VIOLATION
                                        || (finding.role() != Role.NORMAL
                                                && finding.kind().guarantee().isDamaging()));
        CheckedHistory checked = HistoryCheck.examine(file, historyIndex, candidate);
        Verdict verdict = checked.verdict();
        Stream<Finding> examples = Stream.concat(leading(verdict).stream(), verdict.violations().stream())
                .flatMap(Findings::each);
        Stream<Finding> ordered = query.choice().isPresent()
                ? checked.matches().stream()
                        .sorted(FindingChoice.ORDER)
                        .skip(query.choice().get().number() - 1L)
                : Stream.concat(
                        Stream.concat(verdict.cause().stream(), examples),
                        checked.matches().stream().sorted(FindingChoice.ORDER));
        String where = verdict.history()
                + query.partition().map(" in partition "::concat).orElse("");
        return ordered.filter(candidate)
                .findFirst()
                .map(finding -> new ChosenFinding(checked, finding))
                .orElseThrow(() -> new NoSuchRecordException(query.choice()
                        .map(choice ->
                                choice.notFoundMessage(where, checked.matches().size()))
                        .orElse(where
                                + " has no violation, loss or duplicate; select a finding with --anomaly, or a record with"
                                + " --partition and --offset, --value or --event"
                                + verdict.unknownMessages().stream()
                                        .findFirst()
                                        .map("; its verdict is unknown: "::concat)
                                        .orElse(""))));
    }

    /** One loss has several kinds of findings, for records that were read and others. The most frequent is typical. */
    private static Optional<Findings> leading(Verdict verdict) {
        return verdict.leading()
                .flatMap(first -> Stream.concat(Stream.of(first), verdict.breaches().stream())
                        .filter(found -> found.equals(first)
                                || (first.kind().isLoss()
                                        && found.kind().isLoss()
                                        && found.anomalyClass() == first.anomalyClass()))
                        .max(Comparator.comparingLong(Findings::count)));
    }
}
