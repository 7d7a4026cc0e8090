package io.sunder.harness.signature;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.QuorumEvent.CommittedVoterSet;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the nodes that have truncated a range of their metadata log in which a voter set was then committed.
 * Kafka does not read that range again, so the node keeps its old voter set; see
 * {@code docs/findings/kafka-voters-lost.md}.
 */
final class TruncatedVoters {
    private final List<Long> voterOffsets;

    /** The offset of the last fetch of the metadata log on each connection. */
    private final Map<Long, Long> fetchOffsets = new HashMap<>();

    private final Set<Integer> nodes = new HashSet<>();

    TruncatedVoters(List<Long> voterOffsets) {
        this.voterOffsets = voterOffsets;
    }

    /** Searches a trace. */
    static TruncatedVoters in(TraceFile trace, HistoryIndex history) {
        List<Long> voterOffsets = history.cluster().quorum().values().stream()
                .flatMap(event ->
                        event instanceof CommittedVoterSet voters ? Stream.of(voters.offset()) : Stream.empty())
                .toList();
        return TraceSearch.run(
                voterOffsets.size() > 1 ? trace : TraceFile.none(),
                () -> new TruncatedVoters(voterOffsets),
                TruncatedVoters::accept);
    }

    boolean found() {
        return !nodes.isEmpty();
    }

    /**
     * Returns whether the subject of a violation is such a node, or a partition with a replica on one.
     *
     * @param replicas the replicas of the subject; empty if it is a node
     */
    boolean affect(String subject, Collection<Integer> replicas) {
        return nodes.stream()
                .anyMatch(node -> replicas.contains(node)
                        || subject.equals("broker-" + node)
                        || subject.equals("controller-" + node));
    }

    void accept(TraceEntry entry) {
        if (entry instanceof TraceMessage message && message.body() instanceof FetchApi.Request fetch) {
            fetch.partitions().stream()
                    .filter(position -> position.partition().equals(MetadataChange.LOG))
                    .forEach(position -> fetchOffsets.put(message.connection(), position.fetchOffset()));
        } else if (entry instanceof TraceMessage message && message.body() instanceof FetchApi.Response fetched) {
            long logEndOffset = fetchOffsets.getOrDefault(message.connection(), 0L);
            boolean missed = fetched.partitions().stream()
                    .filter(result -> result.partition().equals(MetadataChange.LOG) && result.divergingEndOffset() >= 0)
                    .anyMatch(result -> voterOffsets.stream()
                            .anyMatch(offset -> result.divergingEndOffset() <= offset && offset < logEndOffset));
            if (missed) {
                nodes.add(message.toNode());
            }
        }
    }
}
