package io.sunder.histories.check;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.ClusterTimeline.LocalStart;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the evidence that tiered storage was tested: a client read a record that no replica had on its disk. */
final class RemoteReads {
    private RemoteReads() {}

    /** Returns the tiered topics without such a read, sorted by name. */
    static List<String> untestedTopics(HistoryIndex history) {
        Map<String, LocalStart> localStarts = history.cluster().localStarts();
        Set<String> topics = new TreeSet<>();
        localStarts.keySet().forEach(partition -> topics.add(HeaderTopic.nameOf(partition)));
        for (int id = 0; id < history.partitionCount() && !topics.isEmpty(); id++) {
            PartitionIndex partition = history.partition(id);
            LocalStart start = localStarts.get(partition.name());
            if (start != null && wasReadRemotely(partition.records(), start)) {
                topics.remove(HeaderTopic.nameOf(partition.name()));
            }
        }
        return List.copyOf(topics);
    }

    private static boolean wasReadRemotely(Records records, LocalStart start) {
        return records.firstBetween(
                        0, start.offset(), row -> records.wasRead(row) && records.lastRead(row) > start.event())
                != Records.NONE;
    }
}
