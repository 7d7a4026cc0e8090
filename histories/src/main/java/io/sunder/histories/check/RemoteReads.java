package io.sunder.histories.check;

import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.ClusterTimeline.LocalStart;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the evidence that tiered storage was tested: a client read a record that no replica had on its disk. */
final class RemoteReads {
    private RemoteReads() {}

    /** Returns the tiered topics without such a read, sorted by name. */
    static List<String> untestedTopics(HistoryIndex history, CheckResult checked) {
        Set<String> topics = new TreeSet<>();
        history.cluster().localStarts().keySet().forEach(partition -> topics.add(HeaderTopic.nameOf(partition)));
        checked.partitions().stream()
                .filter(CheckResult.PartitionSummary::readRemotely)
                .forEach(partition -> topics.remove(HeaderTopic.nameOf(partition.name())));
        return List.copyOf(topics);
    }

    /** Returns whether a partition has such a read. Only the pass that checks the partition has its records. */
    static boolean wasReadRemotely(HistoryIndex history, PartitionIndex partition) {
        LocalStart start = history.cluster().localStarts().get(partition.name());
        Records records = partition.records();
        return start != null
                && records.firstBetween(
                                0, start.offset(), row -> records.wasRead(row) && records.lastRead(row) > start.event())
                        != Records.NONE;
    }
}
