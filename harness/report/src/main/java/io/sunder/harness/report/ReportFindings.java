package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;

import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Orders the findings of a verdict, and converts them to the form that the report's template and scripts read. */
final class ReportFindings {
    private ReportFindings() {}

    static List<Findings> bySeverity(Verdict verdict) {
        return verdict.findings().stream()
                .sorted(Comparator.comparing(Findings::anomalyClass).reversed())
                .toList();
    }

    /**
     * An {@link Extent} for run.html and run.js. Times are in milliseconds; offsets are -1 if there are none.
     *
     * @param at when the findings happened
     * @param from with {@code to}, when the affected records were written or first observed
     */
    record ExtentView(
            String key,
            String headline,
            String when,
            double at,
            double from,
            double to,
            long first,
            long last,
            long count,
            List<?> causes) {}

    static List<ExtentView> extents(Verdict verdict, Findings found) {
        List<ExtentView> views = new ArrayList<>();
        for (Extent extent : found.extents()) {
            var ranges = extent.offsets();
            views.add(new ExtentView(
                    extent.partition(),
                    verdict.describe(found, extent),
                    extent.describeTimes(found.kind()),
                    ms(extent.happenedNanos(found.kind())),
                    ms(extent.fromNanos()),
                    ms(extent.toNanos()),
                    ranges.isEmpty() ? -1 : ranges.get(0).first(),
                    ranges.isEmpty() ? -1 : ranges.getLast().last(),
                    extent.count(),
                    extent.causes().stream()
                            .map(cause -> Map.of("at", ms(cause.timeNanos()), "text", cause.text()))
                            .toList()));
        }
        return views;
    }

    /** The findings of one kind for run.js. */
    record FindingsView(String kind, String grade, boolean loss, List<ExtentView> extents) {
        FindingsView(Verdict verdict, Findings found) {
            this(
                    found.kind().json(),
                    found.anomalyClass().json(),
                    found.kind().isLoss(),
                    ReportFindings.extents(verdict, found));
        }
    }
}
