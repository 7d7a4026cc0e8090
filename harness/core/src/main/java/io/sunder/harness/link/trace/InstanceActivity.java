package io.sunder.harness.link.trace;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.ProduceApi;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * What the instances of an application have done on their links so far. It continues after the trace has reached its
 * size limit. Thread-safe.
 */
public final class InstanceActivity {
    private final Set<String> connected = new TreeSet<>();
    private final Set<String> consuming = new TreeSet<>();
    private final Set<String> fetching = new TreeSet<>();
    private final Set<String> namedTopics = new TreeSet<>();
    private final Set<String> writtenTopics = new TreeSet<>();
    private final Map<String, Long> fetchOffsets = new HashMap<>();
    private final Map<String, Set<String>> groupTopics = new HashMap<>();
    private final Map<Long, String> groupByConnection = new HashMap<>();
    private final Set<String> committingGroups = new TreeSet<>();

    /**
     * The activity at one moment.
     *
     * @param connected the instances that have sent a request
     * @param consuming the instances that have fetched, or have contacted the coordinator of a group
     * @param fetching the instances that have fetched
     * @param namedTopics the topics of their Metadata requests, which need not exist
     * @param writtenTopics the topics of their Produce requests
     * @param fetchOffsets the offset of the latest fetch, by partition
     * @param groups for each group that has tried to commit, the topics whose offsets it has fetched or committed
     * @param hasGroupWithoutCommit whether another group has fetched offsets, but has not tried to commit any
     */
    public record Snapshot(
            Set<String> connected,
            Set<String> consuming,
            Set<String> fetching,
            Set<String> namedTopics,
            Set<String> writtenTopics,
            Map<String, Long> fetchOffsets,
            Map<String, Set<String>> groups,
            boolean hasGroupWithoutCommit) {}

    /** Handles a Metadata request of an instance. */
    synchronized void named(String instance, Collection<String> topics) {
        connected.add(instance);
        namedTopics.addAll(topics);
    }

    /** Handles a request of an instance, or a response to it. */
    synchronized void exchanged(String instance, long connection, MessageBody body) {
        connected.add(instance);
        if (body instanceof FetchApi.Request fetch) {
            consuming.add(instance);
            fetching.add(instance);
            fetch.partitions().forEach(part -> fetchOffsets.put(part.partition(), part.fetchOffset()));
        } else if (body instanceof ProduceApi.Request produce) {
            produce.partitions().forEach(part -> writtenTopics.add(PartitionName.topicOf(part.partition())));
        } else if (body instanceof GroupApi.Request request) {
            consuming.add(instance);
            groupByConnection.put(connection, request.group());
            for (GroupApi.Offset commit : request.partitions()) {
                committingGroups.add(request.group());
                consumes(request.group(), commit.partition());
            }
        } else if (body instanceof GroupApi.Response response) {
            // Before version 8 of OffsetFetch, only the request names the group.
            String requested = groupByConnection.getOrDefault(connection, "");
            for (GroupApi.Result result : response.partitions()) {
                String group = result.group().isEmpty() ? requested : result.group();
                if (response.api().equals(ApiKeys.OFFSET_FETCH.name) && !group.isEmpty()) {
                    consumes(group, result.partition());
                }
            }
        }
    }

    private void consumes(String group, String partition) {
        groupTopics.computeIfAbsent(group, _ -> new TreeSet<>()).add(PartitionName.topicOf(partition));
    }

    /** Forgets the fetch offsets, because an instance that has since been killed may have reached them. */
    public synchronized void forgetFetchOffsets() {
        fetchOffsets.clear();
    }

    /** Returns the activity so far. */
    public synchronized Snapshot snapshot() {
        Map<String, Set<String>> groups = new HashMap<>();
        committingGroups.forEach(group -> groups.put(group, Set.copyOf(groupTopics.get(group))));
        return new Snapshot(
                Set.copyOf(connected),
                Set.copyOf(consuming),
                Set.copyOf(fetching),
                Set.copyOf(namedTopics),
                Set.copyOf(writtenTopics),
                Map.copyOf(fetchOffsets),
                groups,
                !committingGroups.containsAll(groupTopics.keySet()));
    }
}
