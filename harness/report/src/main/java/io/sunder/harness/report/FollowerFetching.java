package io.sunder.harness.report;

import io.sunder.harness.report.FollowerStatistics.Buckets;
import io.sunder.histories.check.follower.FollowerTracker;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Collects the charts of some partitions' followers, from the same steps that give the figures of the verdict. */
final class FollowerFetching {
    private final Buckets buckets;
    private final Map<String, SortedMap<Integer, FollowerStatistics>> partitions = new LinkedHashMap<>();
    private final FollowerTracker tracker;

    FollowerFetching(HistoryIndex history, List<String> names) {
        long endNanos = history.times().lastTime();
        buckets = Buckets.until(endNanos);
        names.forEach(name -> partitions.put(name, new TreeMap<>()));
        // The lag in time grows without any message, so it is also measured at the end of each bucket.
        List<Long> bucketEnds = LongStream.rangeClosed(1, buckets.count())
                .mapToObj(count -> Math.min(endNanos, count * buckets.stepNanos() - 1))
                .toList();
        tracker = new FollowerTracker(history, names, this::statistics, bucketEnds);
    }

    FollowerStatistics statistics(String partition, int broker) {
        return partitions
                .computeIfAbsent(partition, _ -> new TreeMap<>())
                .computeIfAbsent(broker, _ -> new FollowerStatistics(partition, buckets));
    }

    void accept(TraceEntry entry) {
        tracker.accept(entry);
    }

    /** Takes the steps that follow the last entry of the trace. */
    void finish(TraceSummary summary) {
        tracker.finish(summary);
    }

    /** Returns the data for followers.js, with all times in milliseconds. */
    Map<String, Object> json() {
        List<Map<String, Object>> all = new ArrayList<>();
        partitions.forEach((partition, byBroker) -> byBroker.forEach((broker, statistics) -> {
            if (statistics.hasFollowed()) {
                all.add(Map.of(
                        "partition",
                        partition,
                        "broker",
                        broker,
                        "totals",
                        statistics.totals(),
                        "series",
                        statistics.series()));
            }
        }));
        return Map.of("step", buckets.stepNanos() / 1e6, "followers", all);
    }
}
