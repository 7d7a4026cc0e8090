package io.sunder.testkit.comparison;

import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.testkit.comparison.ComparedEpisodes.Compared;
import io.sunder.testkit.comparison.RulingPair.CheckerAnswer;
import io.sunder.testkit.comparison.RulingPair.Subject;
import io.sunder.testkit.oracle.Truth;
import io.sunder.testkit.oracle.Truth.Mechanism;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Sums up the comparisons of many episodes by the oracle's cause. Thread-safe. */
final class ComparisonTable {
    private static final String NOTHING = "nothing happened";

    private static final class EpisodeCounts {
        private int episodes;
        private int undecided;
        private int unknown;
        private int wrongCounts;

        void add(RunComparison comparison) {
            episodes++;
            undecided += comparison.isUndecided() ? 1 : 0;
            unknown += comparison.verdict().outcome() == Outcome.UNKNOWN ? 1 : 0;
            wrongCounts += comparison.wrongCount().isPresent() ? 1 : 0;
        }

        double undecidedPercent() {
            return 100.0 * undecided / Math.max(1, episodes);
        }

        String row(String label) {
            return String.format(
                    Locale.ROOT,
                    "%-18s %9d %9d %7.1f %% %9d %12d%n",
                    label,
                    episodes,
                    undecided,
                    undecidedPercent(),
                    unknown,
                    wrongCounts);
        }
    }

    private final Map<Mechanism, EpisodeCounts> byCause = new EnumMap<>(Mechanism.class);
    private final EpisodeCounts withRemoval = new EpisodeCounts();
    private final EpisodeCounts all = new EpisodeCounts();

    private final Map<String, Map<CheckerAnswer, Long>> answersByRow = new TreeMap<>();
    private final Map<String, Long> wrongByRow = new TreeMap<>();

    private final Map<String, Integer> knownBugs = new TreeMap<>();
    private final List<String> disagreements = new ArrayList<>();
    private final List<String> falsePasses = new ArrayList<>();
    private int mutants;
    private long comparedCauses;
    private long distinctCauses;
    private long unnamedCauses;
    private long wrongCauses;

    ComparisonTable() {
        Arrays.stream(Mechanism.values()).forEach(cause -> byCause.put(cause, new EpisodeCounts()));
    }

    synchronized void add(Compared run) {
        Set<Mechanism> causes = EnumSet.noneOf(Mechanism.class);
        for (RulingPair pair : run.comparison().pairs()) {
            Optional<Mechanism> cause = pair.truth().map(Truth::mechanism);
            cause.filter(_ -> pair.subject() == Subject.RECORD).ifPresent(causes::add);
            String row = String.format(
                            Locale.ROOT,
                            "%-18s %-7s",
                            cause.map(Mechanism::label).orElse(NOTHING),
                            pair.subject())
                    .toLowerCase(Locale.ROOT);
            answersByRow
                    .computeIfAbsent(row, _ -> new EnumMap<>(CheckerAnswer.class))
                    .merge(pair.answer(), 1L, Long::sum);
            wrongByRow.merge(row, pair.isWrong() ? 1L : 0L, Long::sum);
        }
        causes.forEach(cause -> byCause.get(cause).add(run.comparison()));
        if (!causes.isEmpty()) {
            withRemoval.add(run.comparison());
        }
        all.add(run.comparison());
        run.comparison().pairs().stream()
                .filter(RulingPair::isFalsePass)
                .findFirst()
                .ifPresent(pair -> falsePasses.add(run.directory().path() + ": " + pair.explanation()));
        CauseComparison blamed = run.comparison().causes();
        comparedCauses += blamed.compared();
        distinctCauses += blamed.distinct();
        unnamedCauses += blamed.unnamed();
        wrongCauses += blamed.wrong().size();
        mutants += run.mutated() ? 1 : 0;
        run.knownBugs().forEach(ticket -> knownBugs.merge(ticket, 1, Integer::sum));
        run.disagreements().forEach(line -> disagreements.add(run.directory().path() + ": " + line));
    }

    synchronized int episodesWithRemovalBy(Mechanism cause) {
        return byCause.get(cause).episodes;
    }

    /** Returns the share of the episodes that removed records in which the checker left something undecided. */
    synchronized double undecidedPercent() {
        return withRemoval.undecidedPercent();
    }

    /** Returns the number of findings whose cause was compared. */
    synchronized long comparedCauses() {
        return comparedCauses;
    }

    synchronized List<String> disagreements() {
        return List.copyOf(disagreements);
    }

    /** Returns the first false pass of each run that has one. */
    synchronized List<String> falsePasses() {
        return List.copyOf(falsePasses);
    }

    @Override
    public synchronized String toString() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "%-18s %9s %9s %9s %9s %12s%n",
                "removed by",
                "episodes",
                "undecided",
                "share",
                "unknown",
                "wrong count"));
        byCause.forEach((cause, counts) -> text.append(counts.row(cause.label())));
        text.append(withRemoval.row("any cause")).append(all.row("all episodes"));
        text.append(String.format(
                Locale.ROOT,
                "%d of them with a mutant; known bugs of Kafka: %s%n%n%-26s",
                mutants,
                knownBugs,
                "oracle \\ checker"));
        Arrays.stream(CheckerAnswer.values())
                .forEach(answer ->
                        text.append(String.format(Locale.ROOT, "%11s", answer).toLowerCase(Locale.ROOT)));
        text.append(String.format(Locale.ROOT, "%11s%n", "WRONG"));
        answersByRow.forEach((row, counts) -> {
            text.append(row);
            for (CheckerAnswer answer : CheckerAnswer.values()) {
                text.append(String.format(Locale.ROOT, "%11d", counts.getOrDefault(answer, 0L)));
            }
            text.append(String.format(Locale.ROOT, "%11d%n", wrongByRow.get(row)));
        });
        text.append(String.format(
                Locale.ROOT,
                "%ncauses: %d findings blame %d elections or truncations, %d of them wrongly; %d findings name none%n",
                comparedCauses,
                distinctCauses,
                wrongCauses,
                unnamedCauses));
        disagreements.forEach(line -> text.append('\n').append(line));
        return text.toString();
    }
}
