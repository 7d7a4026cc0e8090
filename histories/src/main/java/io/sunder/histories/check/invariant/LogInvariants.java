package io.sunder.histories.check.invariant;

import static io.sunder.histories.check.invariant.FaultySteps.offsets;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.invariant.TracedPartition.Commit;
import io.sunder.histories.check.invariant.TracedReplica.Divergence;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.Optional;

/** The invariants on the contents of the logs: committed records stay, and logs that replicate each other match. */
final class LogInvariants {
    private static final String AS_LEADER = " while it was the leader";

    private final TracedPartition partition;

    LogInvariants(TracedPartition partition) {
        this.partition = partition;
    }

    /**
     * Checks a leader that has started to serve. It has all committed records ({@code LeaderCompletenessProperty} in
     * the TLA+ specification of KIP-966), unless the contract permits its election to lose some.
     */
    Optional<Anomaly> ofLeader(LeaderTenure leadership, TraceMessage response) {
        Optional<LeaderTenure> predecessor = partition.predecessor(leadership);
        if (predecessor.isEmpty()) {
            return Optional.empty();
        }
        Commit commit = partition.committed(predecessor.get());
        long commonOffset = leadership.log().commonEndOffset(commit.leadership().log());
        if (commonOffset >= commit.offset()
                || !(leadership.isClean() || partition.run().forbidsLoss(partition.name(), leadership.firstEpoch()))) {
            return Optional.empty();
        }
        TracedReplica leader = leadership.leader();
        Commit held = partition.held(leader, predecessor.get());
        boolean lostData = partition.mayHaveLostData(leader, leadership.election());
        if (held.offset() > commonOffset && !lostData) {
            return Optional.of(truncation(
                    leadership.election(),
                    leader,
                    commonOffset,
                    held,
                    leadership.firstEpoch(),
                    ", and was elected without them",
                    response.sequence()));
        }
        String origin = lostData ? " after it had lost data" : leadership.isClean() ? "" : " from outside the ISR";
        return Optional.of(FaultySteps.at(
                        leadership.election(),
                        AnomalyKind.INCOMPLETE_LEADER,
                        partition,
                        "the controller elected broker " + leader.id() + " as the leader of " + partition.name()
                                + origin + ", although it lacked the committed "
                                + offsets(commonOffset, commit.offset()),
                        commit.sequence(),
                        response.sequence())
                .at(commonOffset, commit.offset() - 1));
    }

    /** A follower truncates only what its leader does not have, so never a committed record (KIP-101, KIP-279). */
    Optional<Anomaly> ofLatestFetch(
            LeaderTenure leadership, TracedReplica follower, TraceMessage request, FetchApi.Position position) {
        Commit held = partition.held(follower, leadership);
        if (Math.max(position.fetchOffset(), partition.lineageLogStart()) >= held.offset()
                || partition.mayHaveLostData(follower, request)) {
            return Optional.empty();
        }
        return Optional.of(truncation(
                request,
                follower,
                position.fetchOffset(),
                held,
                position.currentLeaderEpoch(),
                "",
                follower.lastFetch().sequence()));
    }

    /**
     * Checks a response to the latest request of a follower that ends its log at an offset. If the follower has
     * committed records beyond it, the leader has lost them.
     */
    Optional<Anomaly> ofDivergence(
            LeaderTenure leadership, TracedReplica follower, TraceMessage response, int epoch, long endOffset) {
        Commit held = partition.held(follower, leadership);
        if (endOffset >= held.offset()
                || follower.lastFetch().offset() < held.offset()
                || partition.mayHaveLostData(follower, response)
                || partition.mayHaveLostData(leadership.leader(), response)) {
            return Optional.empty();
        }
        return Optional.of(
                truncation(response, leadership.leader(), endOffset, held, epoch, AS_LEADER, response.request()));
    }

    /**
     * Finds the cause of a response that shows that a leader has lost its own epoch. Only a truncation removes an
     * epoch, and a late response to its last fetch as a follower causes one (KAFKA-13207).
     */
    Optional<Anomaly> ofLostEpoch(LeaderTenure leadership, TraceMessage response, int epoch) {
        TracedReplica leader = leadership.leader();
        Commit held = partition.held(leader, leadership);
        return leader.pendingDivergence()
                .filter(late -> held.leadership() == leadership && late.endOffset() < held.offset())
                .map(late ->
                        truncation(response, leader, late.endOffset(), held, epoch, AS_LEADER, response.request()));
    }

    private Anomaly truncation(
            TraceEntry step, TracedReplica replica, long offset, Commit held, int epoch, String how, long evidence) {
        Optional<Divergence> instruction = replica.divergenceAt(offset);
        Anomaly broken = FaultySteps.at(
                        step,
                        AnomalyKind.UNSAFE_TRUNCATION,
                        partition,
                        "broker " + replica.id() + " truncated the committed " + offsets(offset, held.offset()) + " of "
                                + partition.name() + how,
                        held.sequence(),
                        evidence,
                        instruction.map(Divergence::sequence).orElse(-1L))
                .at(offset, held.offset() - 1);
        // In the epoch of such a response, the records that it removes were not committed yet.
        return instruction
                .filter(response -> response.leaderEpoch() < held.leadership().firstEpoch())
                .map(response -> broken.withMechanism(
                        Mechanism.STALE_DIVERGENCE,
                        ": it applied a Fetch response of leader epoch " + response.leaderEpoch() + " in epoch "
                                + epoch))
                .orElse(broken);
    }

    /**
     * Checks the latest fetch of a follower, which the leader has served. Up to the fetch offset, the two logs are then
     * the same ({@code LogMatchingProperty} in the TLA+ specification of KIP-966; KIP-101, KIP-279).
     *
     * <p>The leader cannot compare records before its log start offset, and its response makes the follower delete
     * them. A follower with an empty log starts again at a batch that begins before its fetch offset
     * ({@code Partition.appendRecordsToFollowerOrFutureReplica}).
     */
    Optional<Anomaly> ofAcceptedFetch(
            LeaderTenure leadership,
            TracedReplica follower,
            TraceMessage request,
            TraceMessage response,
            FetchApi.Position position,
            FetchApi.Result result) {
        long fetchOffset = result.batches().stream()
                .limit(1)
                .filter(first -> position.logStartOffset() >= position.fetchOffset())
                .mapToLong(TracedBatch::baseOffset)
                .reduce(follower.lastFetch().offset(), Math::min);
        long commonOffset = Math.max(result.logStartOffset(), follower.log().commonEndOffset(leadership.log()));
        if (commonOffset >= fetchOffset) {
            return Optional.empty();
        }
        return Optional.of(FaultySteps.at(
                        request,
                        AnomalyKind.MISSED_TRUNCATION,
                        partition,
                        "broker " + follower.id() + " continued to replicate " + partition.name()
                                + " without truncating " + offsets(commonOffset, fetchOffset)
                                + ", where its log differs from that of leader "
                                + leadership.leader().id(),
                        response.sequence(),
                        leadership.election().sequence())
                .at(commonOffset, fetchOffset - 1));
    }
}
