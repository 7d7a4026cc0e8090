package io.sunder.harness.report;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.verdict.ApplicationSummary;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Verdict;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Chooses the partitions that a report shows, and their order. */
final class ReportPartitions {
    private static final int MAX_PARTITIONS = 24;

    private ReportPartitions() {}

    /** Returns all partitions: that of the cause, those with findings, and the others in the order of their numbers. */
    static Set<String> all(Verdict verdict, HistoryIndex index, BrokerLogs logs) {
        Set<String> all = new LinkedHashSet<>();
        verdict.cause().ifPresent(cause -> all.add(cause.example().partition()));
        all.addAll(ReportFindings.bySeverity(verdict).stream()
                .filter(found -> !found.kind().concernsProcess())
                .flatMap(found -> found.extents().stream())
                .map(Extent::partition)
                .filter(name -> !name.equals(ApplicationSummary.NO_PARTITION))
                .toList());
        IntStream.range(0, index.partitionCount())
                .mapToObj(partition -> index.partition(partition).name())
                .sorted(Comparator.comparing(PartitionName::topicOf)
                        .thenComparingInt(String::length)
                        .thenComparing(Comparator.naturalOrder()))
                .forEach(all::add);
        all.addAll(index.cluster().partitionsOf("__consumer_offsets"));
        all.addAll(index.cluster().partitionsOf("__transaction_state"));
        all.addAll(logs.partitions());
        return all;
    }

    static List<String> shown(Collection<String> partitions) {
        return partitions.stream().limit(MAX_PARTITIONS).toList();
    }

    /** Returns a sentence if there are more partitions than are {@linkplain #shown shown}. */
    static Optional<String> hidden(Collection<String> partitions) {
        return partitions.size() <= MAX_PARTITIONS
                ? Optional.empty()
                : Optional.of("Leaders, offsets and lag are shown for " + MAX_PARTITIONS + " of " + partitions.size()
                        + " partitions, those with anomalies first.");
    }
}
