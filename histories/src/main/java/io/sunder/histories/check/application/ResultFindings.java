package io.sunder.histories.check.application;

import io.sunder.histories.check.application.Inputs.Input;
import io.sunder.histories.check.finding.FindingContext;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ApplicationTimeline.Recorded;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups the anomalies of an application by output, kind, class, partition and cause. Each group becomes one extent and
 * one example, at the same position in their lists, so that the verdict has every cause.
 */
final class ResultFindings {
    private record Key(AnomalyKind kind, AnomalyClass anomalyClass, String partition, List<?> circumstances) {}

    /**
     * What is said about an anomaly.
     *
     * @param cause present if the protocol trace shows it
     * @param circumstances equal for the anomalies that are reported together
     */
    record Explanation(String text, Optional<Cause> cause, List<?> circumstances) {}

    /** The anomalies of one key, and the explanation of the first. */
    private record Group(Key key, String text, Optional<Cause> cause, List<ResultAnomaly> anomalies) {
        long count() {
            return anomalies.stream().mapToLong(ResultAnomaly::count).sum();
        }
    }

    private final HistoryIndex history;
    private final Map<Key, Group> groups = new LinkedHashMap<>();

    ResultFindings(HistoryIndex history) {
        this.history = history;
    }

    void add(ResultAnomaly anomaly, Explanation explanation) {
        Key key = new Key(
                anomaly.kind(), anomaly.ruling().anomalyClass(), anomaly.partition(), explanation.circumstances);
        groups.computeIfAbsent(key, any -> new Group(key, explanation.text, explanation.cause, new ArrayList<>()))
                .anomalies
                .add(anomaly);
    }

    /** Returns the findings in report order. Explained groups come first, by time. */
    List<Findings> findings() {
        Map<List<?>, List<Group>> byKindAndClass = groups.values().stream()
                .sorted(Comparator.comparing((Group group) -> group.key.kind)
                        .thenComparing(group -> group.key.anomalyClass, Comparator.reverseOrder())
                        .thenComparing(group -> group.cause
                                .map(cause -> cause.step().sequence())
                                .orElse(Long.MAX_VALUE)))
                .collect(Collectors.groupingBy(
                        group -> List.of(group.key.kind, group.key.anomalyClass),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byKindAndClass.values().stream().map(this::findings).toList();
    }

    private Findings findings(List<Group> same) {
        long count = same.stream().mapToLong(Group::count).sum();
        return new Findings(
                same.get(0).key.kind,
                same.get(0).key.anomalyClass,
                same.get(0).anomalies.get(0).ruling().role(),
                count,
                same.stream()
                        .collect(Collectors.groupingBy(
                                group -> group.key.partition, Collectors.summingLong(Group::count))),
                Map.of(),
                count,
                same.stream().map(this::example).toList(),
                same.stream().map(this::extent).toList());
    }

    private AnomalyExample example(Group group) {
        ResultAnomaly first = group.anomalies.get(0);
        long near = group.cause
                .map(cause -> Math.max(0, cause.step().eventsBefore() - 1))
                .orElseGet(() -> events(first).get(0));
        return new AnomalyExample(
                group.key.partition,
                first.offset(),
                first.input().map(Input::id),
                events(first),
                group.text,
                first.ruling().clause(),
                new FindingContext(history).describe(group.key.partition, near, near),
                group.cause.map(Cause::faultyStep));
    }

    /** A loss is proven by the end of the application's work, and any other anomaly by its results. */
    private List<Long> events(ResultAnomaly anomaly) {
        Stream<Long> outcome = anomaly.results().isEmpty()
                ? history.cluster().application().catchUp().stream().map(Recorded::event)
                : anomaly.results().stream().map(Recorded::event);
        return Stream.concat(anomaly.input().stream().flatMap(input -> input.events().stream()), outcome)
                .distinct()
                .sorted()
                .toList();
    }

    private Extent extent(Group group) {
        List<OffsetRange> ranges = new ArrayList<>();
        group.anomalies.stream()
                .flatMapToLong(anomaly -> anomaly.offset().stream())
                .sorted()
                .distinct()
                .forEach(offset -> {
                    int last = ranges.size() - 1;
                    if (last >= 0 && ranges.get(last).last() + 1 == offset) {
                        ranges.set(last, new OffsetRange(ranges.get(last).first(), offset));
                    } else {
                        ranges.add(new OffsetRange(offset, offset));
                    }
                });
        LongSummaryStatistics times = group.anomalies.stream()
                .mapToLong(anomaly -> history.times().time(events(anomaly).get(0)))
                .summaryStatistics();
        long detected = history.times().time(history.cluster().application().lastEvent());
        return new Extent(
                group.key.partition, group.count(), ranges, times.getMin(), times.getMax(), detected, List.of());
    }
}
