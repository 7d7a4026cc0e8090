package io.sunder.harness.report;

import io.sunder.harness.cluster.evidence.ServerLogs;
import io.sunder.harness.cluster.evidence.ServerLogs.LogLine;
import io.sunder.harness.cluster.incident.BrokerLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Selects the log lines of a report, from those that a run has saved and those that the user has added. */
final class ReportLogs {
    private static final int MAX_LINES = 20_000;

    private ReportLogs() {}

    /**
     * Returns the lines by time. If there are too many, returns those closest to some moments.
     *
     * @param momentsMs the times of the findings
     * @param omission receives a sentence if lines are omitted
     */
    static List<LogLine> lines(Optional<Path> run, BrokerLogs added, double[] momentsMs, Consumer<String> omission)
            throws IOException {
        List<LogLine> lines = new ArrayList<>(run.isPresent() ? ServerLogs.kept(run.get()) : List.of());
        lines.addAll(added.lines());
        if (lines.size() > MAX_LINES) {
            omission.accept(HtmlTemplates.grouped(MAX_LINES) + " of " + HtmlTemplates.grouped(lines.size())
                    + " log lines are shown, those nearest to the anomalies"
                    + (added.lines().isEmpty() ? "; " + ServerLogs.FILE + " has all of them." : "."));
            lines.sort(Comparator.comparingDouble(line -> Arrays.stream(momentsMs)
                    .map(at -> Math.abs(at - line.ms()))
                    .min()
                    .orElse(0)));
        }
        return lines.stream()
                .limit(MAX_LINES)
                .sorted(Comparator.comparingLong(LogLine::ms))
                .toList();
    }
}
