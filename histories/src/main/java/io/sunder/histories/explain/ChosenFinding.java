package io.sunder.histories.explain;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.explain.Explainer.NoSuchRecordException;
import io.sunder.histories.explain.Explainer.Query;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Headline;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The finding that a query selects, and the verdict that has it. */
record ChosenFinding(Verdict verdict, Finding finding) {
    /** Without a choice, returns the finding that the verdict's headline starts with. */
    static ChosenFinding of(Path file, HistoryIndex historyIndex, Query.OfAnomaly query) {
        Predicate<Finding> candidate =
                finding -> query.partition().stream().allMatch(finding.example().partition()::equals)
                        && query.choice()
                                .map(choice -> choice.matches(finding))
                                .orElse(finding.anomalyClass() == AnomalyClass.VIOLATION);
        CheckedHistory checked = HistoryCheck.examine(file, historyIndex, candidate);
        Verdict verdict = checked.verdict();
        Stream<Finding> cause = verdict.headline().flatMap(Headline::cause).stream();
        Stream<Finding> examples = verdict.violations().stream()
                .flatMap(found -> found.examples().stream()
                        .map(example -> new Finding(found.kind(), found.anomalyClass(), example)));
        Stream<Finding> ordered = query.choice().isPresent()
                ? checked.matches().stream()
                        .sorted(Comparator.comparing(found -> found.anomalyClass() != AnomalyClass.VIOLATION))
                        .skip(query.choice().get().number() - 1L)
                : Stream.concat(Stream.concat(cause, examples), checked.matches().stream());
        String where = verdict.history()
                + query.partition().map(" in partition "::concat).orElse("");
        return ordered.filter(candidate)
                .findFirst()
                .map(finding -> new ChosenFinding(verdict, finding))
                .orElseThrow(() -> new NoSuchRecordException(query.choice()
                        .map(choice ->
                                choice.notFoundMessage(where, checked.matches().size()))
                        .orElse(where + " has no violation; select a finding with --anomaly, or a record with"
                                + " --partition and --offset, --value or --event")));
    }
}
