package io.sunder.testkit.bench;

import io.sunder.testkit.bench.TimedHunt.Outcome;
import io.sunder.testkit.mutant.Mutant;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Formats the table of {@link HuntBench}. In every median, a hunt without a hit counts as the most expensive. */
final class HuntFigures {
    private static final String ROW = "%-34s %6s %9s %8s %9s %8s %8s  %s";
    private static final Duration GOAL = Duration.ofMinutes(10);
    private static final int CORES = 2;

    private HuntFigures() {}

    static String heading() {
        return ROW.formatted("defect", "CPU s", "elapsed s", "episodes", "effective", "hits", "untraced", "anomalies");
    }

    /** Returns the hunt with the median CPU time. */
    static Outcome median(List<Outcome> outcomes) {
        return outcomes.stream()
                .sorted(Comparator.comparing((Outcome outcome) -> !outcome.hit())
                        .thenComparing(outcome -> outcome.cost().cpu()))
                .toList()
                .get(outcomes.size() / 2);
    }

    static String row(String defect, List<Outcome> outcomes) {
        Outcome median = median(outcomes);
        String bound = median.hit() ? "" : ">";
        return ROW.formatted(
                        defect,
                        bound + median.cost().cpu().toSeconds(),
                        bound + median.cost().wall().toSeconds(),
                        bound + median.episodes(),
                        Mutant.named(defect).isPresent() ? median.effective() : "-",
                        outcomes.stream().filter(Outcome::hit).count() + " of " + outcomes.size(),
                        outcomes.stream().mapToInt(Outcome::untraced).sum(),
                        String.join(", ", median.anomalies()))
                .strip();
    }

    /** Summarizes the medians of several defects: as measured, and as two cores without other load would need. */
    static List<String> summary(String title, List<Outcome> medians) {
        return List.of(
                title + ", elapsed time: " + figures(medians, SearchCost::wall),
                title + ", CPU time over " + CORES + " cores: "
                        + figures(medians, cost -> cost.cpu().dividedBy(CORES)));
    }

    private static String figures(List<Outcome> medians, Function<SearchCost, Duration> time) {
        List<Duration> times = medians.stream()
                .filter(Outcome::hit)
                .map(Outcome::cost)
                .map(time)
                .sorted()
                .toList();
        long inTime = times.stream().filter(each -> each.compareTo(GOAL) <= 0).count();
        Optional<Duration> median = times.stream().skip(medians.size() / 2).findFirst();
        return inTime + " of " + medians.size() + " (" + 100 * inTime / medians.size() + " %) within "
                + GOAL.toMinutes() + " minutes, median "
                + median.map(each -> each.toSeconds() + " s").orElse("beyond the budget");
    }
}
