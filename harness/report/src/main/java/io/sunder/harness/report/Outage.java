package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;
import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.histories.check.impact.OutageReasons;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Availability.Window;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A period, in milliseconds, during which a partition acknowledged no writes, and the events during that period. */
record Outage(String key, double from, double to, String length, String span, String why) {

    /** Bounds the size of the report. One fault can stop a thousand partitions. */
    static final int MAX_LISTED = 1_000;

    /** Returns the longest outages of all partitions, in time order. */
    static List<Outage> all(Verdict verdict, List<ReportFault> faults, HistoryIndex history) {
        return verdict.availability().entrySet().stream()
                .flatMap(entry -> entry.getValue().windows().stream().map(window -> Map.entry(entry.getKey(), window)))
                .sorted(Comparator.comparingLong(
                        entry -> entry.getValue().fromMs() - entry.getValue().toMs()))
                .limit(MAX_LISTED)
                .map(entry -> of(
                        entry.getKey(), entry.getValue(), reasons(history, faults, entry.getKey(), entry.getValue())))
                .sorted(Comparator.comparingDouble(Outage::from))
                .toList();
    }

    private static Outage of(String partition, Window window, String why) {
        long from = TimeUnit.MILLISECONDS.toNanos(window.fromMs());
        long to = TimeUnit.MILLISECONDS.toNanos(window.toMs());
        return new Outage(partition, ms(from), ms(to), seconds(to - from), seconds(from) + " to " + seconds(to), why);
    }

    private static String reasons(HistoryIndex history, List<ReportFault> faults, String partition, Window window) {
        Stream<String> concurrent = faults.stream()
                .filter(fault -> fault.witnessed() && fault.from() <= window.toMs() && fault.to() >= window.fromMs())
                .map(ReportFault::what);
        Optional<String> obstacle = new OutageReasons(history, window.fromMs(), window.toMs()).ofWrites(partition);
        List<String> reasons =
                Stream.concat(concurrent, obstacle.stream()).distinct().toList();
        return reasons.isEmpty() ? "no fault or election was recorded" : String.join("; ", reasons);
    }
}
