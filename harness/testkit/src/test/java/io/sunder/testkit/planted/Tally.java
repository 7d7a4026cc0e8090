package io.sunder.testkit.planted;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.planted.PlantedRun.Result;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The results of one kind of planted violation: a row of the table. */
record Tally(String description, List<Result> results) {
    private static final String ROW = "%-42s %7s %9s %6s %7s %13s  %s";
    static final String HEADING =
            ROW.formatted("Planted", "planted", "forbidden", "missed", "share", "missed of all", "reported as");

    long forbidden() {
        return results.stream().filter(Result::forbidden).count();
    }

    /** Returns the places of the plants that the evidence forbids, and that were not reported as a violation. */
    List<String> missed() {
        return results.stream()
                .filter(result -> result.forbidden() && result.missed())
                .map(Result::place)
                .toList();
    }

    String row() {
        Map<String, Long> reported = results.stream()
                .flatMap(result -> result.reported().stream())
                .collect(Collectors.groupingBy(AnomalyKind::json, TreeMap::new, Collectors.counting()));
        return ROW.formatted(
                description,
                results.size(),
                forbidden(),
                missed().size(),
                percent(missed().size(), forbidden()),
                percent(results.stream().filter(Result::missed).count(), results.size()),
                reported);
    }

    private static String percent(long part, long total) {
        return total == 0 ? "-" : String.format(Locale.ROOT, "%.1f %%", 100.0 * part / total);
    }
}
