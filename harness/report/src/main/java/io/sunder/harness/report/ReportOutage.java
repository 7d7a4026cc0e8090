package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;
import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.histories.verdict.Outage;
import io.sunder.histories.verdict.OutageText;
import io.sunder.histories.verdict.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An outage as the report shows it, with its times in milliseconds.
 *
 * @param key the partition; empty for the controller
 * @param what what was missing, such as {@code no writes}
 */
record ReportOutage(String key, String what, double from, double to, String length, String span, String why) {

    /** Bounds the size of the report. One fault can stop a thousand partitions. */
    static final int MAX_LISTED = 1_000;

    /** Returns the longest outages, in time order. */
    static List<ReportOutage> all(Verdict verdict) {
        return verdict.outages().stream()
                .sorted(Comparator.comparingLong(Outage::ms).reversed())
                .limit(MAX_LISTED)
                .sorted(Comparator.comparingLong(Outage::fromMs))
                .map(ReportOutage::of)
                .toList();
    }

    private static ReportOutage of(Outage outage) {
        long from = TimeUnit.MILLISECONDS.toNanos(outage.fromMs());
        long to = TimeUnit.MILLISECONDS.toNanos(outage.toMs());
        return new ReportOutage(
                outage.partition(),
                OutageText.missing(outage.kind()),
                ms(from),
                ms(to),
                seconds(TimeUnit.MILLISECONDS.toNanos(outage.ms())),
                seconds(from) + " to " + seconds(to),
                outage.reason());
    }
}
