package io.sunder.harness.signature;

import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the OffsetFetch responses that returned, for a recreated topic, an offset that was committed for its predecessor. */
final class ObsoleteOffsets {
    private static final int FIRST_VERSION_WITH_TOPIC_IDS = 10;

    /**
     * Such a response.
     *
     * @param partition the name of the partition in the history
     * @param leaderEpoch the highest leader epoch with which the offset was committed; -1 if it had none
     * @param byName whether the request had no topic id, so that the coordinator could not distinguish the topics
     */
    record ObsoleteOffset(String partition, long offset, int leaderEpoch, long eventsBefore, boolean byName) {}

    private final TracedIncarnations incarnations = new TracedIncarnations();

    /** The offsets that clients have requested to commit since each partition was created, and before, with their leader epochs. */
    private final Map<String, Map<Long, Integer>> current = new HashMap<>();

    private final Map<String, Map<Long, Integer>> earlier = new HashMap<>();
    private final List<ObsoleteOffset> found = new ArrayList<>();

    private ObsoleteOffsets() {}

    /** Reads a trace. */
    static List<ObsoleteOffset> in(TraceFile trace) {
        return TraceSearch.run(trace, ObsoleteOffsets::new, ObsoleteOffsets::accept).found;
    }

    private void accept(TraceEntry entry) {
        incarnations.accept(entry);
        if (entry instanceof MetadataChange change
                && change.state() instanceof MetadataChange.Partition state
                && state.partitionEpoch() == 0) {
            offsets(earlier, state.partition()).putAll(offsets(current, state.partition()));
            current.remove(state.partition());
        } else if (entry instanceof TraceMessage message && message.body() instanceof GroupApi.Request request) {
            request.partitions()
                    .forEach(commit -> offsets(current, commit.partition())
                            .merge(commit.offset(), commit.leaderEpoch(), Math::max));
        } else if (entry instanceof TraceMessage message && message.body() instanceof GroupApi.Response response) {
            response.partitions().forEach(result -> fetched(message, result.partition(), result.offset()));
        }
    }

    private void fetched(TraceMessage response, String partition, long offset) {
        Integer leaderEpoch = offsets(earlier, partition).get(offset);
        if (leaderEpoch != null && !offsets(current, partition).containsKey(offset)) {
            found.add(new ObsoleteOffset(
                    incarnations.historyName(partition),
                    offset,
                    leaderEpoch,
                    response.eventsBefore(),
                    response.version() < FIRST_VERSION_WITH_TOPIC_IDS));
        }
    }

    private static Map<Long, Integer> offsets(Map<String, Map<Long, Integer>> byPartition, String partition) {
        return byPartition.computeIfAbsent(partition, name -> new HashMap<>());
    }
}
