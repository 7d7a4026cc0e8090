package io.sunder.extension.application.check;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.OffsetRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Groups the differences in an application's results by output, kind, class, partition and cause. Each group becomes
 * one anomaly with its own extent, so that the verdict has every cause.
 */
final class ResultGroups {
    private record Key(AnomalyKind kind, AnomalyClass anomalyClass, String partition, List<?> circumstances) {}

    /**
     * What is said about an anomaly.
     *
     * @param cause present if the protocol trace shows it
     * @param circumstances equal for the anomalies that are reported together
     */
    record Explanation(String text, Optional<Cause> cause, List<?> circumstances) {}

    /** The anomalies of one key, and the explanation of the first. */
    private record Group(Key key, String text, Optional<Cause> cause, List<ResultDifference> anomalies) {
        long count() {
            return anomalies.stream().mapToLong(ResultDifference::count).sum();
        }
    }

    private final HistoryIndex history;
    private final ApplicationTimeline timeline;
    private final Map<Key, Group> groups = new LinkedHashMap<>();

    ResultGroups(HistoryIndex history, ApplicationTimeline timeline) {
        this.history = history;
        this.timeline = timeline;
    }

    void add(ResultDifference anomaly, Explanation explanation) {
        Key key = new Key(
                anomaly.kind(), anomaly.ruling().anomalyClass(), anomaly.partition(), explanation.circumstances);
        groups.computeIfAbsent(key, any -> new Group(key, explanation.text, explanation.cause, new ArrayList<>()))
                .anomalies
                .add(anomaly);
    }

    /** Reports one anomaly for each group. Explained groups come first, by time. */
    void report(Report report) {
        groups.values().stream()
                .sorted(Comparator.comparing(group ->
                        group.cause.map(cause -> cause.step().sequence()).orElse(Long.MAX_VALUE)))
                .forEach(group -> report.add(anomaly(group)));
    }

    private Anomaly anomaly(Group group) {
        ResultDifference first = group.anomalies.get(0);
        long[] events = events(first).stream().mapToLong(Long::longValue).toArray();
        long near = group.cause
                .map(cause -> Math.max(0, cause.step().eventsBefore() - 1))
                .orElseGet(() -> events[0]);
        long offset = first.offset().orElse(-1);
        Anomaly anomaly = Anomaly.of(first.kind(), first.ruling(), first.partition(), group::text, events)
                .at(offset, offset)
                .withValue(first.input().map(input -> new Anomaly.Value(input.id(), OptionalLong.empty())))
                .withContext(near, near)
                .withExtent(extent(group));
        return group.cause.map(cause -> anomaly.withStep(cause.faultyStep())).orElse(anomaly);
    }

    /** A loss is proven by the end of the application's work, and any other anomaly by its results. */
    private List<Long> events(ResultDifference anomaly) {
        Stream<Long> outcome = anomaly.results().isEmpty()
                ? timeline.catchUp().stream().map(Recorded::event)
                : anomaly.results().stream().map(Recorded::event);
        return Stream.concat(anomaly.input().stream().flatMap(input -> input.events().stream()), outcome)
                .distinct()
                .sorted()
                .toList();
    }

    private Extent extent(Group group) {
        List<OffsetRange> ranges = AnomalyLocations.union(group.anomalies.stream()
                .flatMapToLong(anomaly -> anomaly.offset().stream())
                .mapToObj(offset -> new OffsetRange(offset, offset)));
        LongSummaryStatistics times = group.anomalies.stream()
                .mapToLong(anomaly -> history.times().time(events(anomaly).get(0)))
                .summaryStatistics();
        long detected = history.times().time(timeline.lastEvent());
        return new Extent(
                group.key.partition, group.count(), ranges, times.getMin(), times.getMax(), detected, List.of());
    }
}
