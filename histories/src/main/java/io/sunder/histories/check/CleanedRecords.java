package io.sunder.histories.check;

import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.PartitionEvidence;
import io.sunder.histories.check.rule.PartitionRules;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds the evidence that compaction or retention was tested: acknowledged records that the final read no longer found,
 * and whose absence only the topic's cleanup policy explains.
 */
final class CleanedRecords {
    private CleanedRecords() {}

    /** Returns their number in each topic of which a partition has a {@link #count}. */
    static Map<String, Long> byTopic(CheckResult checked) {
        Map<String, Long> counts = new TreeMap<>();
        checked.partitions()
                .forEach(partition -> partition
                        .cleanedRecords()
                        .ifPresent(count -> counts.merge(HeaderTopic.nameOf(partition.name()), count, Long::sum)));
        return counts;
    }

    /** Returns their number; empty if the partition's policy removes no records, or its final read is incomplete. */
    static Optional<Long> count(HistoryIndex history, int number) {
        PartitionEvidence partition = PartitionEvidence.of(history, number);
        Contract contract = partition.contract();
        boolean removes =
                contract.cleanupPolicy() == CleanupPolicy.COMPACT || contract.retention() == RecordRetention.LIMITED;
        return removes && history.recordsSends()
                ? partition.finalRead().map(read -> count(partition, read))
                : Optional.empty();
    }

    private static long count(PartitionEvidence partition, PartitionFinalRead read) {
        Records records = partition.records();
        PartitionRules rules = PartitionRules.of(partition);
        return IntStream.range(0, records.size())
                .filter(row -> records.isAcknowledgedOccurrence(row) && records.completed(row) < read.requestEvent())
                .filter(row -> records.offset(row) >= 0 && records.offset(row) < read.targetOffset())
                .filter(row -> !partition.survived(row))
                .filter(row -> rules.cleanup().isByPolicy(row, read))
                .filter(row -> rules.losses()
                        .ofVisibleRecord(row, read.responseEvent())
                        .isForbidden())
                .count();
    }
}
