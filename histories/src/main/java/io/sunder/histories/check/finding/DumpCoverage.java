package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.ObservedLog;
import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.verdict.Extent.OffsetRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What the dumps of a partition's replicas contain.
 *
 * @param compared the offsets that several dumps cover, ascending
 * @param alone the offsets that only one dump covers, ascending
 * @param producerBatches the number of batches that follow another of their producer, without the copies on other
 *     replicas
 * @param markers the number of transaction markers, likewise
 */
public record DumpCoverage(
        String partition, List<OffsetRange> compared, List<OffsetRange> alone, long producerBatches, long markers) {

    /** Returns the coverage of dumped logs, or empty if there are none. */
    public static Optional<DumpCoverage> of(String partition, List<ObservedLog> logs) {
        return logs.isEmpty()
                ? Optional.empty()
                : Optional.of(new DumpCoverage(
                        partition,
                        ranges(logs, copies -> copies > 1),
                        ranges(logs, copies -> copies == 1),
                        continuingBatches(logs),
                        batches(logs, true)
                                .mapToLong(LogBatch::firstOffset)
                                .distinct()
                                .count()));
    }

    private static List<OffsetRange> ranges(List<ObservedLog> logs, LongPredicate copies) {
        long[] bounds = logs.stream()
                .flatMapToLong(log -> LongStream.of(log.start(), log.highWatermark()))
                .sorted()
                .distinct()
                .toArray();
        List<OffsetRange> ranges = new ArrayList<>();
        for (int i = 1; i < bounds.length; i++) {
            OffsetRange range = new OffsetRange(bounds[i - 1], bounds[i] - 1);
            if (copies.test(logs.stream()
                    .filter(log -> log.start() <= range.first() && range.last() < log.highWatermark())
                    .count())) {
                ranges.add(range);
            }
        }
        return AnomalyLocations.union(ranges.stream());
    }

    private static long continuingBatches(List<ObservedLog> logs) {
        long all =
                batches(logs, false).mapToLong(LogBatch::firstOffset).distinct().count();
        long producers =
                batches(logs, false).mapToLong(LogBatch::producerId).distinct().count();
        return Math.max(0, all - producers);
    }

    private static Stream<LogBatch> batches(List<ObservedLog> logs, boolean control) {
        return logs.stream()
                .flatMap(log -> log.batches().stream())
                .filter(batch -> batch.producerId() >= 0 && (batch.type() == LogBatch.Type.CONTROL) == control);
    }

    /** Returns a text such as {@code offsets 0-9, 20-24}. */
    public static String describe(List<OffsetRange> ranges) {
        return (size(ranges) == 1 ? "offset " : "offsets ")
                + ranges.stream().map(OffsetRange::toString).collect(Collectors.joining(", "));
    }

    /** Returns the number of offsets in some ranges. */
    public static long size(List<OffsetRange> ranges) {
        return ranges.stream()
                .mapToLong(range -> range.last() - range.first() + 1)
                .sum();
    }
}
