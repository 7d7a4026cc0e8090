package io.sunder.extension.application.check;

import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.Ages;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.Output;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.Contract.RetentionLimits;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether a missing result may have been removed from an output topic. A removed result leaves an offset
 * without a result, and the topic's settings or a request must permit its removal.
 */
final class CleanedOutput {
    private final HistoryIndex history;
    private final Output output;
    private final Ages ages;
    private final long readEvent;
    /** The number of offsets in each output partition that hold no result, and that no missing result has taken yet. */
    private final SortedMap<String, Long> freeOffsets = new TreeMap<>();

    CleanedOutput(
            HistoryIndex history,
            ApplicationTimeline timeline,
            Output output,
            List<Recorded<ApplicationResult>> results) {
        this.history = history;
        this.output = output;
        this.ages = new Ages(history);
        this.readEvent = results.stream().mapToLong(Recorded::event).max().orElse(timeline.lastEvent());
        // The size of a partition without results is unknown.
        output.writes().stream()
                .flatMap(this::partitionsOf)
                .forEach(partition -> freeOffsets.put(partition, Long.MAX_VALUE));
        Map<String, LongSummaryStatistics> offsets = results.stream()
                .flatMap(result -> result.value().position().stream())
                .collect(Collectors.groupingBy(
                        ApplicationResult.Position::partition,
                        Collectors.summarizingLong(ApplicationResult.Position::offset)));
        offsets.forEach((partition, seen) ->
                freeOffsets.put(partition, seen.getMin() < 0 ? Long.MAX_VALUE : seen.getMax() + 1 - seen.getCount()));
    }

    private Stream<String> partitionsOf(String topic) {
        int declared = history.header().stream()
                .flatMap(header -> header.topics().stream())
                .filter(candidate -> candidate.name().equals(topic))
                .mapToInt(HeaderTopic::partitions)
                .max()
                .orElse(1);
        return Stream.concat(
                IntStream.range(0, Math.max(1, declared)).mapToObj(number -> topic + "-" + number),
                history.cluster().partitionsOf(topic).stream()
                        .filter(name -> HeaderTopic.nameOf(name).equals(topic)));
    }

    /**
     * Assigns a free offset to one missing result, and returns the doubt that it raises; empty if the result fits
     * nowhere.
     *
     * @param sentEvent index of an event that preceded the result
     */
    Optional<String> place(long sentEvent) {
        for (Map.Entry<String, Long> free : freeOffsets.entrySet()) {
            if (free.getValue() > 0 && mayRemove(free.getKey(), sentEvent)) {
                free.setValue(free.getValue() - 1);
                return Optional.of("retention, compaction or a request may have removed results from "
                        + HeaderTopic.nameOf(free.getKey()));
            }
        }
        return Optional.empty();
    }

    private boolean mayRemove(String partition, long sentEvent) {
        Contract topic = history.contracts(partition).weakestBetween(sentEvent, readEvent);
        boolean compacted = topic.cleanupPolicy() == CleanupPolicy.COMPACT
                && output.compare() == Compare.ALL
                && mayExceed("min.compaction.lag.ms", topic.lifetimes().uncompactedMs(), sentEvent);
        boolean expired = topic.retention() == RecordRetention.LIMITED
                && topic.retentionLimits()
                        .map(limits -> mayExpire(limits, sentEvent))
                        .orElse(true);
        return compacted || expired || history.faults().deletedBefore(partition, readEvent) > 0;
    }

    /** The history does not show the size of a result. */
    private boolean mayExpire(RetentionLimits limits, long sentEvent) {
        return limits.retentionBytes() != RetentionLimits.NO_LIMIT
                || (limits.retentionMs() != RetentionLimits.NO_LIMIT
                        && mayExceed("retention.ms", limits.retentionMs(), sentEvent));
    }

    private boolean mayExceed(String setting, long limitMs, long sentEvent) {
        return !ages.ofRemoval(setting, limitMs, sentEvent, readEvent).isForbidden();
    }
}
