package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import io.sunder.workloads.application.TopicLogs;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the work that consumer groups may still repeat. Any of them may be a stage between an input and an output.
 *
 * @param groups the partitions that are assigned to the members of each group
 * @param named whether the test has named the groups, as opposed to taking all
 */
record GroupBacklog(
        TopicLogs logs, TestTopics.Start start, SortedMap<String, Set<TopicPartition>> groups, boolean named) {

    /** Returns why a result may still be repeated; empty once every group has committed all that it consumes. */
    Optional<Criterion> between(String input, String output) {
        boolean consumed = false;
        for (Map.Entry<String, Set<TopicPartition>> members : groups.entrySet()) {
            String group = members.getKey();
            Map<TopicPartition, Long> offsets = logs.stableOffsets(group);
            // The group of an earlier test may have ended.
            Set<String> committed = offsets.entrySet().stream()
                    .filter(entry -> entry.getValue() > start.offset(entry.getKey()))
                    .map(entry -> entry.getKey().topic())
                    .collect(Collectors.toSet());
            Set<String> read = new TreeSet<>(committed);
            members.getValue().forEach(partition -> read.add(partition.topic()));
            if (read.isEmpty() && offsets.isEmpty() && !start.groups().contains(group)) {
                return unfinished(group, "has committed nothing");
            }
            for (String topic : read) {
                if (!topic.equals(output) && hasUncommitted(topic, offsets)) {
                    return unfinished(group, "has not committed all of " + topic);
                }
            }
            consumed |= committed.contains(input);
        }
        return consumed
                ? Optional.empty()
                : Optional.of(new Criterion.Untested(
                        "no group has committed an offset of " + input + ", so results may still be repeated"));
    }

    private Optional<Criterion> unfinished(String group, String state) {
        return Optional.of(new Criterion.Untested("the group " + group + " " + state
                + ", so it may still repeat results" + (named ? "" : "; consumedBy(..) can exclude it")));
    }

    /** Returns whether a topic has records beyond the committed offsets, or an open transaction that may hide some. */
    private boolean hasUncommitted(String topic, Map<TopicPartition, Long> offsets) {
        return logs.partitions(topic).stream()
                .anyMatch(one -> logs.hasOpenTransaction(one)
                        || logs.hasRecordFrom(one, Math.max(start.offset(one), offsets.getOrDefault(one, 0L))));
    }
}
