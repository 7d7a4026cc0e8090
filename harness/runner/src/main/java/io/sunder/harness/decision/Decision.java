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
        return of(List.of(RunItem.of(verdict)));
    }

    /**
     * Decides a job. It passes if it has an item, and all items pass. Otherwise the first of the worst items decides.
     */
    public static Decision of(List<? extends Item> items) {
        Decision decision = decide(items);
        List<Guarantees> tested = runs(items).map(RunItem::guarantees).toList();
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

    private static Decision decide(List<? extends Item> items) {
        Item worst = items.isEmpty() ? new Item.Untested("nothing was tested") : worst(items);
        Result result = worst.result();
        List<RunItem> runs = runs(items).toList();
        boolean damaged = runs.stream()
                .anyMatch(run -> run.outcome() == Outcome.INVALID
                        || run.lost() > 0
                        || run.guarantees().hasAllowedDamage());
        if (runs.size() == 1 && runs.get(0).name().isEmpty() && runs.get(0).result() == result) {
            return new Decision(result, label(runs.get(0)), runs.get(0).reason(), damaged);
        }
        if (result != Result.PASSED) {
            long others =
                    runs.stream().filter(run -> run.result() == result).count() - (worst instanceof Item.Check ? 0 : 1);
            String more =
                    result == Result.FAILED && others > 0 ? " (and " + counted(others, "more run") + " failed)" : "";
            return new Decision(
                    result, result.name(), StringUtils.abbreviate(worst.reason(), MAX_SENTENCE_LENGTH) + more, damaged);
        }
        return passed(items, runs, damaged);
    }

    /**
     * Returns the first item with the worst result. A regression comes before other failures, and a pending loss after
     * them.
     */
    static Item worst(List<? extends Item> items) {
        return Collections.max(
                items,
                Comparator.comparing(Item::result)
                        .thenComparing(Decision::isRegression)
                        .thenComparing(item -> !(item instanceof RunItem run && run.awaitsReference())));
    }

    private static boolean isRegression(Item item) {
        return item instanceof RunItem run
                && run.findings().stream().anyMatch(found -> found.regression().isPresent());
    }

    private static Stream<RunItem> runs(List<? extends Item> items) {
        return items.stream()
                .flatMap(item -> item instanceof Item.Sample sample ? sample.episodes().stream() : Stream.of(item))
                .filter(RunItem.class::isInstance)
                .map(RunItem.class::cast);
    }

    private static String label(RunItem run) {
        if (run.result() == Result.PASSED && (run.lost() > 0 || run.outcome() != Outcome.VALID)) {
            return acceptance(run).name();
        }
        return run.isPlainVerdict() ? run.outcome().name() : run.result().name();
    }

    private static Acceptance acceptance(RunItem run) {
        List<Standing> standings = run.findings().stream()
                .filter(finding -> run.lost() == 0 || finding.isLoss() || run.hasLossWithinAnother())
                .map(RunItem.Finding::standing)
                .toList();
        if (standings.stream().anyMatch(Standing::isKnown)) {
            return Acceptance.KNOWN;
        }
        return !standings.isEmpty() || run.expected().outcome() != Outcome.VALID
                ? Acceptance.EXPECTED
                : Acceptance.ALLOWED;
    }

    private static Decision passed(List<? extends Item> items, List<RunItem> runs, boolean damaged) {
        Optional<Item.Sample> sample = items.stream()
                .filter(Item.Sample.class::isInstance)
                .map(Item.Sample.class::cast)
                .findFirst();
        String all =
                sample.map(drawn -> counted(drawn.episodes().size(), "episode")).orElse(counted(runs.size(), "run"));
        List<RunItem> losing = runs.stream().filter(run -> run.lost() > 0).toList();
        long presumed = runs.stream().filter(run -> run.has(Standing.PRESUMED)).count();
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
        long known = runs.stream().filter(run -> run.has(Standing.KNOWN)).count();
        String ofKnown = known == 0 ? "" : "; " + known + " had known findings";
        String sentence = items.stream()
                .filter(Item.Check.class::isInstance)
                .map(Item::reason)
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
