package io.sunder.harness.decision;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * Whether a job has passed, and the first line that says why. Every command that tests something, and JUnit, gets it
 * from {@link #of}.
 *
 * @param label the first word. It is the result, or the verdict of a job's only run. If the job has passed although
 *     records were lost, it says why: {@code KNOWN}, {@code EXPECTED} or {@code ALLOWED}
 * @param sentence the rest of the line, without a final period
 * @param damaged whether a run has an accepted finding or an allowed loss or duplicate, which makes a pass amber
 */
public record Decision(Result result, String label, String sentence, boolean damaged) {
    /** A cause can contain a broker's error message. */
    private static final int MAX_SENTENCE_LENGTH = 140;

    /** Why the damage of a run does not fail it, the most notable reason first. */
    private enum Acceptance {
        KNOWN,
        EXPECTED,
        ALLOWED
    }

    /** Decides on a checked history, for which nothing is expected or known. */
    public static Decision of(Verdict verdict) {
        return of(List.of(RunCriterion.of(verdict)));
    }

    /**
     * Decides a job. It passes if it has a criterion, and all of them pass. Otherwise the first of the worst decides.
     */
    public static Decision of(List<? extends Criterion> criteria) {
        Decision decision = decide(criteria);
        List<Guarantees> tested = runs(criteria).map(RunCriterion::guarantees).toList();
        List<String> clauses = new ArrayList<>();
        if (tested.stream().anyMatch(run -> !run.waived().isEmpty())) {
            clauses.add(Guarantees.WAIVED);
        }
        if (decision.result == Result.PASSED) {
            clauses.addAll(Guarantees.caveats(tested));
        }
        clauses.removeIf(decision.sentence::contains);
        clauses.addFirst(decision.sentence);
        return new Decision(decision.result, decision.label, String.join("; ", clauses), decision.damaged);
    }

    private static Decision decide(List<? extends Criterion> criteria) {
        Criterion worst = criteria.isEmpty() ? new Criterion.Untested("nothing was tested") : worst(criteria);
        Result result = worst.result();
        List<RunCriterion> runs = runs(criteria).toList();
        boolean damaged = runs.stream()
                .anyMatch(run -> run.outcome() == Outcome.INVALID
                        || run.lost() > 0
                        || run.guarantees().hasAllowedDamage());
        if (runs.size() == 1 && runs.get(0).name().isEmpty() && runs.get(0).result() == result) {
            return new Decision(result, label(runs.get(0)), runs.get(0).reason(), damaged);
        }
        if (result != Result.PASSED) {
            long others = runs.stream().filter(run -> run.result() == result).count()
                    - (worst instanceof Criterion.Check ? 0 : 1);
            String more =
                    result == Result.FAILED && others > 0 ? " (and " + counted(others, "more run") + " failed)" : "";
            return new Decision(
                    result, result.name(), StringUtils.abbreviate(worst.reason(), MAX_SENTENCE_LENGTH) + more, damaged);
        }
        return passed(criteria, runs, damaged);
    }

    /**
     * Returns the first criterion with the worst result. A regression comes before other failures, and a pending loss
     * after them.
     */
    static Criterion worst(List<? extends Criterion> criteria) {
        return Collections.max(
                criteria,
                Comparator.comparing(Criterion::result)
                        .thenComparing(Decision::isRegression)
                        .thenComparing(criterion -> !(criterion instanceof RunCriterion run && run.awaitsReference())));
    }

    private static boolean isRegression(Criterion criterion) {
        return criterion instanceof RunCriterion run
                && run.findings().stream().anyMatch(found -> found.regression().isPresent());
    }

    private static Stream<RunCriterion> runs(List<? extends Criterion> criteria) {
        return criteria.stream()
                .flatMap(criterion -> criterion instanceof Criterion.Sample sample
                        ? sample.episodes().stream()
                        : Stream.of(criterion))
                .filter(RunCriterion.class::isInstance)
                .map(RunCriterion.class::cast);
    }

    private static String label(RunCriterion run) {
        if (run.result() == Result.PASSED && (run.lost() > 0 || run.outcome() != Outcome.VALID)) {
            return acceptance(run).name();
        }
        return run.isPlainVerdict() ? run.outcome().name() : run.result().name();
    }

    private static Acceptance acceptance(RunCriterion run) {
        List<FindingStatus> statuses = run.findings().stream()
                .filter(finding -> run.lost() == 0 || finding.isLoss() || run.hasLossWithinAnother())
                .map(RunCriterion.Finding::status)
                .toList();
        if (statuses.stream().anyMatch(FindingStatus::isKnown)) {
            return Acceptance.KNOWN;
        }
        return !statuses.isEmpty() || run.expected().outcome() != Outcome.VALID
                ? Acceptance.EXPECTED
                : Acceptance.ALLOWED;
    }

    private static Decision passed(List<? extends Criterion> criteria, List<RunCriterion> runs, boolean damaged) {
        Optional<Criterion.Sample> sample = criteria.stream()
                .filter(Criterion.Sample.class::isInstance)
                .map(Criterion.Sample.class::cast)
                .findFirst();
        String all =
                sample.map(drawn -> counted(drawn.episodes().size(), "episode")).orElse(counted(runs.size(), "run"));
        List<RunCriterion> losing = runs.stream().filter(run -> run.lost() > 0).toList();
        long presumed =
                runs.stream().filter(run -> run.has(FindingStatus.PRESUMED)).count();
        String presumption =
                presumed == 0 ? "" : " (the findings of " + counted(presumed, "run") + " are only presumed to be old)";
        if (!losing.isEmpty()) {
            TreeSet<Acceptance> reasons =
                    losing.stream().map(Decision::acceptance).collect(Collectors.toCollection(TreeSet::new));
            String why =
                    reasons.stream().map(reason -> YamlValue.keyword(reason)).collect(Collectors.joining(" or "));
            RecordCounts counts = losing.stream()
                    .map(run -> run.guarantees().records())
                    .reduce(RecordCounts.NONE, RecordCounts::plus);
            String lost = counts.describe(counts.lost());
            return new Decision(
                    Result.PASSED,
                    reasons.first().name(),
                    "only " + why + " losses: " + lost + " in " + losing.size() + " of " + all + presumption,
                    true);
        }
        String tested = sample.map(drawn -> drawn.judged() + " of " + all).orElse(all);
        long known = runs.stream().filter(run -> run.has(FindingStatus.KNOWN)).count();
        String ofKnown = known == 0 ? "" : "; " + known + " had known findings";
        String sentence = criteria.stream()
                .filter(Criterion.Check.class::isInstance)
                .map(Criterion::reason)
                .findFirst()
                .orElse((runs.stream().anyMatch(run -> run.outcome() == Outcome.INVALID)
                                ? "no new violation in "
                                : "no violation in ")
                        + tested
                        + ofKnown);
        return new Decision(Result.PASSED, Result.PASSED.name(), sentence + presumption, damaged);
    }

    /** Returns the label and the sentence. */
    public String firstLine() {
        return label + "  " + sentence;
    }

    /** Starts the last output of a command with the first line. */
    public TerminalSummary summary() {
        return new TerminalSummary(result.colour(damaged), label, sentence);
    }
}
