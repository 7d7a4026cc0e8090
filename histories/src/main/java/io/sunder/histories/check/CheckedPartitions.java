package io.sunder.histories.check;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.SendWindows;
import io.sunder.histories.check.progress.StalledService;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict.Availability;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The results of checking some partitions, by ascending id. A verdict can be built from them without the records.
 *
 * @param crashes one message for each checker that threw an exception
 */
public record CheckedPartitions(List<Findings> findings, List<String> crashes, List<PartitionSummary> partitions) {
    /** The order of findings in a report: by kind, and the most severe class first. */
    static final Comparator<Findings> REPORT_ORDER =
            Comparator.comparing(Findings::kind).thenComparing(Findings::anomalyClass, Comparator.reverseOrder());

    /**
     * The results for one partition other than its findings.
     *
     * @param incompleteRead the message if the final read was incomplete
     * @param shortReread the message if a client reread the partition and stopped too early
     * @param stalls the stalls after the last heal
     * @param availability present if sends were attempted
     * @param cleanedRecords see {@link CleanedRecords#count(HistoryIndex, int)}
     */
    public record PartitionSummary(
            int number,
            String name,
            Optional<String> incompleteRead,
            Optional<String> shortReread,
            List<StalledService> stalls,
            Optional<Availability> availability,
            Optional<Long> cleanedRecords) {}

    static CheckedPartitions of(HistoryIndex history, Checkers.Result checked, IntPredicate partitions) {
        List<PartitionSummary> summaries = IntStream.range(0, history.partitionCount())
                .filter(partitions)
                .mapToObj(partition -> summary(history, partition))
                .toList();
        return new CheckedPartitions(checked.report().findings(history), checked.crashes(), summaries);
    }

    private static PartitionSummary summary(HistoryIndex history, int partition) {
        return new PartitionSummary(
                partition,
                history.partition(partition).name(),
                IncompleteReads.incompleteRead(history, partition),
                IncompleteReads.shortReread(history, partition),
                history.stalls(partition),
                Optional.of(history.partition(partition).windows())
                        .filter(SendWindows::attempted)
                        .map(windows -> windows.availability(
                                history.unavailableLimitMs(),
                                history.faults().notes().harnessPauses()))
                        .map(sends -> history.readDelays(partition).stream()
                                .findFirst()
                                .map(wait -> sends.withReadDelay(wait.millis(), wait.consumer()))
                                .orElse(sends)),
                CleanedRecords.count(history, partition));
    }

    /** Returns the number of records that compaction or retention removed, by topic. */
    Map<String, Long> cleanedRecords() {
        Map<String, Long> byTopic = new TreeMap<>();
        partitions.forEach(partition -> partition.cleanedRecords.ifPresent(
                count -> byTopic.merge(HeaderTopic.nameOf(partition.name), count, Long::sum)));
        return byTopic;
    }

    /** Merges the results for disjoint sets of partitions, in the order that a single {@link Report} would have. */
    static CheckedPartitions join(List<CheckedPartitions> parts, int maxExamples) {
        List<PartitionSummary> partitions = parts.stream()
                .flatMap(part -> part.partitions.stream())
                .sorted(Comparator.comparingInt(PartitionSummary::number))
                .toList();
        Map<String, Integer> numbers =
                partitions.stream().collect(Collectors.toMap(PartitionSummary::name, PartitionSummary::number));
        Map<Findings, Findings> joined = new TreeMap<>(REPORT_ORDER);
        parts.stream()
                .flatMap(part -> part.findings.stream())
                .forEach(found ->
                        joined.merge(found, found, (one, other) -> join(one, other, numbers::get, maxExamples)));
        return new CheckedPartitions(
                List.copyOf(joined.values()),
                parts.stream().flatMap(part -> part.crashes.stream()).toList(),
                partitions);
    }

    /** Merges findings of one kind and class. The examples are ordered by the numbers of their partitions. */
    static Findings join(Findings one, Findings other, ToIntFunction<String> numbers, int maxExamples) {
        return new Findings(
                one.kind(),
                one.anomalyClass(),
                one.count() + other.count(),
                sum(one.byPartition(), other.byPartition()),
                sum(one.context(), other.context()),
                one.contextSampleSize() + other.contextSampleSize(),
                Stream.concat(one.examples().stream(), other.examples().stream())
                        .sorted(Comparator.comparingInt(example -> numbers.applyAsInt(example.partition())))
                        .limit(maxExamples)
                        .toList(),
                Stream.concat(one.extents().stream(), other.extents().stream())
                        .sorted(Comparator.comparing(Extent::partition))
                        .toList());
    }

    private static Map<String, Long> sum(Map<String, Long> one, Map<String, Long> other) {
        Map<String, Long> sum = new HashMap<>(one);
        other.forEach((name, count) -> sum.merge(name, count, Long::sum));
        return sum;
    }
}
