package io.sunder.histories.check;

import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Counts the reads of consumers that a follower has certainly served. A broker returns records only if
 * it is in the leader epoch of the request, so it is a follower if another broker leads in that epoch. A leader that
 * does not know yet that it was replaced is therefore not taken for a follower.
 */
final class FollowerReads implements Consumer<TraceEntry> {
    private final ClusterTimeline cluster;

    /** The last Fetch request of each connection. A consumer awaits its response before it sends the next. */
    private final Map<Long, FetchApi.Request> requests = new HashMap<>();

    private long count;

    FollowerReads(ClusterTimeline cluster) {
        this.cluster = cluster;
    }

    @Override
    public void accept(TraceEntry entry) {
        if (!(entry instanceof TraceMessage message)) {
            return;
        }
        if (message.body() instanceof FetchApi.Request request && TraceMessage.isClient(message.from())) {
            requests.put(message.connection(), request);
        } else if (message.body() instanceof FetchApi.Response response) {
            FetchApi.Request request = requests.remove(message.connection());
            if (request != null && message.handling() != TraceMessage.Handling.DROPPED) {
                count += response.partitions().stream()
                        .filter(result -> !result.batches().isEmpty())
                        .flatMap(result -> request.positions().find(result.partition()).stream())
                        .filter(position -> isFromFollower(message, position))
                        .count();
            }
        }
    }

    /** A request without an epoch counts only if the broker never leads. A recreated topic reuses its epochs. */
    private boolean isFromFollower(TraceMessage response, FetchApi.Position position) {
        PartitionTimeline timeline = cluster.partition(position.partition());
        int epoch = position.currentLeaderEpoch();
        List<Integer> leaders = timeline.phases().stream()
                .map(Phase::state)
                .filter(state -> state.hasLeader() && (epoch < 0 || state.epoch() == epoch))
                .map(ObservedState::leader)
                .toList();
        return !leaders.isEmpty()
                && !leaders.contains(response.fromNode())
                && response.eventsBefore() < timeline.deletedEvent().orElse(EventIndex.NEVER);
    }

    long count() {
        return count;
    }
}
