package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.FaultImpact.time;

import io.sunder.histories.verdict.FaultImpact.Downtime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The table of {@link FaultImpact}s as text, for the terminal and the HTML report. */
public final class ImpactText {
    /** The titles of the columns. All but the first and the last are numbers. */
    public static final List<String> COLUMNS = List.of(
            "fault",
            "no writes",
            "no reads",
            "p50",
            "p99",
            "offered/s",
            "acked/s",
            "failed",
            "written",
            "ISR full",
            "longest outage");

    private static final String NONE = "-";

    private ImpactText() {}

    /** Returns the cells of a row. */
    public static List<String> cells(FaultImpact row) {
        return List.of(
                row.label(),
                length(row.writeOutage()),
                length(row.readOutage()),
                row.latency().map(sends -> time(sends.p50Ms())).orElse(NONE),
                row.latency().map(sends -> time(sends.p99Ms())).orElse(NONE),
                number(row.offeredPerSecond()),
                number(row.acknowledgedPerSecond()),
                number((double) row.failedSends()),
                number((double) row.writtenAnyway()),
                row.isr()
                        .map(isr ->
                                isr.ms().isPresent() ? time((double) isr.ms().getAsLong()) : "never")
                        .orElse(NONE),
                row.longestOutage()
                        .flatMap(outage -> outage.reason().map(reason -> outage.partition() + ": " + reason))
                        .orElse(""));
    }

    /** Returns the table with aligned columns, as one line for the titles and one for each row. */
    static List<String> lines(List<FaultImpact> impacts) {
        return aligned(
                Stream.concat(Stream.of(COLUMNS), impacts.stream().map(ImpactText::cells))
                        .toList(),
                COLUMNS.size() - 1);
    }

    /** Returns the cell for an outage. */
    public static String length(Optional<Downtime> outage) {
        return outage.map(time -> time((double) time.ms())).orElse(NONE);
    }

    /** Pads the first {@code columns} cells of each row: a label to the left, and figures to the right. */
    public static List<String> aligned(List<List<String>> rows, int columns) {
        String format = IntStream.range(0, columns)
                .mapToObj(column -> (column == 0 ? "%-" : "%")
                        + rows.stream()
                                .mapToInt(row -> row.get(column).length())
                                .max()
                                .orElseThrow() + "s  ")
                .collect(Collectors.joining("", "", "%s".repeat(rows.get(0).size() - columns)));
        return rows.stream()
                .map(row -> String.format(Locale.ROOT, format, row.toArray()).stripTrailing())
                .toList();
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }
}
