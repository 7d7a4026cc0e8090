package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.trace.EpochEndApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The invariants on leader epochs: each has one leader, fences the earlier ones, and tells where logs diverge. */
final class EpochInvariants {
    /** A follower discards a response if its state changes meanwhile, which can happen once without a new epoch. */
    private static final int MAX_EQUAL_DIVERGENCES = 2;

    /** Consecutive equal fetches on one connection, each of which had a diverging epoch in its response. */
    private record Repetition(long connection, FetchApi.Position position, int count, long firstSequence) {}

    private final TracedPartition partition;
    private final Map<Integer, Repetition> repetitions = new HashMap<>();

    EpochInvariants(TracedPartition partition) {
        this.partition = partition;
    }

    /** The controller raises the leader epoch with every change of the leader (KIP-101). */
    Optional<Anomaly> ofLoggedState(MetadataChange change, MetadataChange.Partition state) {
        return state.leader() < 0
                ? Optional.empty()
                : ofLeader(change, state.leader(), state.leaderEpoch(), "was elected as the leader of");
    }

    /** Checks an entry that only the leader of an epoch can cause. */
    Optional<Anomaly> ofLeader(TraceEntry entry, int broker, int epoch, String action) {
        return partition
                .leadership(epoch)
                .filter(leadership -> leadership.leader().id() != broker)
                .map(leadership -> FaultySteps.at(
                        entry,
                        AnomalyKind.DUAL_LEADERSHIP,
                        partition,
                        "broker " + broker + " " + action + " " + partition.name() + " in leader epoch " + epoch
                                + ", in which broker " + leadership.leader().id() + " is the leader",
                        leadership.election().sequence()));
    }

    /** A broker rejects a follower's fetch from an earlier epoch than its own with FENCED_LEADER_EPOCH (KIP-320). */
    Optional<Anomaly> ofServedFetch(TraceMessage request, TraceMessage response, int follower, int epoch) {
        TracedReplica server = partition.replica(response.fromNode());
        if (server.knownEpoch() <= epoch || server.knownEpochSequence() > request.sequence()) {
            return ofLeader(response, server.id(), epoch, "served a follower of");
        }
        return Optional.of(FaultySteps.at(
                response,
                AnomalyKind.UNFENCED_FETCH,
                partition,
                "broker " + server.id() + " served a fetch of " + partition.name() + " by broker " + follower
                        + " from leader epoch " + epoch + ", although it was already in epoch " + server.knownEpoch(),
                request.sequence(),
                server.knownEpochSequence()));
    }

    /**
     * A leader returns the largest epoch in its own log that is not above the requested one (KIP-279). This holds only
     * without deletions: for an epoch whose records were all deleted, it returns its log start offset.
     */
    Optional<Anomaly> ofEpochEnd(LeaderTenure leadership, TraceMessage response, int epoch, long endOffset) {
        if (endOffset <= leadership.log().endOffset(epoch)) {
            return Optional.empty();
        }
        return wrongEpochEnd(
                leadership,
                response,
                " that leader epoch " + epoch + " of " + partition.name() + " ends at offset " + endOffset
                        + ", although its log has no record of that epoch there");
    }

    /** A leader knows the end of every earlier epoch, because it records the start of its own (KAFKA-7415). */
    Optional<Anomaly> ofUndefinedEnd(LeaderTenure leadership, TraceMessage response, EpochEndApi.Query query) {
        if (query.leaderEpoch() < 0 || query.leaderEpoch() > query.currentLeaderEpoch()) {
            return Optional.empty();
        }
        return wrongEpochEnd(
                leadership,
                response,
                " that it does not know where leader epoch " + query.leaderEpoch() + " of " + partition.name()
                        + " ends, although it leads epoch " + query.currentLeaderEpoch());
    }

    private Optional<Anomaly> wrongEpochEnd(LeaderTenure leadership, TraceMessage response, String problem) {
        return Optional.of(FaultySteps.at(
                response,
                AnomalyKind.WRONG_EPOCH_END,
                partition,
                "broker " + response.from() + " told broker " + response.to() + problem,
                response.request(),
                leadership.election().sequence()));
    }

    /** Records a response that a follower may receive, and that tells it to truncate. */
    void onDivergence(int follower, TraceMessage response, FetchApi.Position position) {
        repetitions.merge(
                follower,
                new Repetition(response.connection(), position, 1, response.sequence()),
                (old, next) -> old.connection == next.connection && old.position.equals(position)
                        ? new Repetition(old.connection, position, old.count + 1, old.firstSequence)
                        : next);
    }

    /**
     * After a diverging epoch, a follower fetches from a lower offset or with a lower last epoch (KIP-595,
     * KAFKA-10706). A further request on the connection proves that it has received the response.
     */
    Optional<Anomaly> ofFetch(int follower, TraceMessage request, FetchApi.Position position) {
        Repetition earlier = repetitions.get(follower);
        if (earlier == null || earlier.connection != request.connection() || !earlier.position.equals(position)) {
            repetitions.remove(follower);
            return Optional.empty();
        }
        if (earlier.count + request.folded() <= MAX_EQUAL_DIVERGENCES) {
            return Optional.empty();
        }
        return Optional.of(FaultySteps.at(
                request,
                AnomalyKind.MISSED_TRUNCATION,
                partition,
                "broker " + follower + " kept fetching " + partition.name() + " at offset " + position.fetchOffset()
                        + " with the last epoch " + position.lastFetchedEpoch() + ", although leader " + request.to()
                        + " had told it repeatedly to truncate",
                earlier.firstSequence));
    }
}
