package io.sunder.histories.check.invariant;

import io.sunder.histories.trace.AlterPartitionApi.Proposal;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a leader that has removed its last followers from the ISR had to raise its high watermark. It removes
 * only a follower that lacks records, and no follower can hold them back for longer than
 * {@code replica.lag.time.max.ms}. Kafka also waits for a replica outside the ISR that has caught up again
 * ({@code Partition.maybeIncrementLeaderHW}), so all followers must have been silent.
 *
 * <p>The time is evidence only in a simulation, and only if no fault has disturbed the leader or the controller.
 */
final class LoneLeader {
    /**
     * The first request for an ISR that has only the leader.
     *
     * @param fetchOffset an offset that the removed followers had reached, so that the leader has a record there
     * @param answeredNanos the time of the response, or {@link Long#MAX_VALUE} before it
     */
    private record Shrink(TraceMessage request, long fetchOffset, long answeredNanos) {}

    private final TracedPartition partition;
    private final Map<Integer, Long> fetchOffsets = new HashMap<>();
    private long lastFetchNanos;
    private int proposedInEpoch = -1;
    private Optional<Shrink> shrink = Optional.empty();

    LoneLeader(TracedPartition partition) {
        this.partition = partition;
    }

    /** Records a follower's fetch, at the first message which shows that the leader may have received it. */
    void onFetch(int follower, long offset, TraceMessage message) {
        fetchOffsets.put(follower, offset);
        lastFetchNanos = message.timeNanos();
        shrink = shrink.filter(last -> exceedsLagTime(last.answeredNanos, message));
    }

    /** Records an AlterPartition request. A retry shows that the leader may not read the earlier response. */
    void onProposal(TraceMessage request, Proposal proposal) {
        boolean applies = proposal.partitionEpoch() > proposedInEpoch
                && proposal.isr().equals(List.of(request.fromNode()))
                && exceedsLagTime(lastFetchNanos, request);
        proposedInEpoch = Math.max(proposedInEpoch, proposal.partitionEpoch());
        shrink = partition
                .leadership(proposal.leaderEpoch(), request.fromNode())
                // A leader may forget the offsets of its followers in a new epoch.
                .filter(leadership -> applies && leadership.firstEpoch() == leadership.lastEpoch())
                .map(leadership -> new Shrink(request, lowestFetchOffset(leadership), Long.MAX_VALUE));
    }

    private long lowestFetchOffset(LeaderTenure leadership) {
        return leadership.isr().stream()
                .filter(member -> member != leadership.leader().id())
                .mapToLong(member ->
                        Math.min(leadership.accepted(member).offset(), fetchOffsets.getOrDefault(member, -1L)))
                .min()
                .orElse(-1);
    }

    /** Records a successful AlterPartition response. */
    void onAltered(TraceMessage response) {
        shrink = shrink.filter(last -> last.request.sequence() == response.request())
                .filter(last -> response.handling() == Handling.FORWARDED)
                .map(last -> new Shrink(last.request, last.fetchOffset, response.timeNanos()));
    }

    /** Returns whether the leader had to report a higher high watermark than this one in an exchange. */
    boolean mustExceed(TraceMessage request, TraceMessage response, long highWatermark) {
        RunFacts run = partition.run();
        return shrink.filter(last -> highWatermark <= last.fetchOffset
                        && exceedsLagTime(last.answeredNanos, request)
                        && run.alwaysCommitsWith(1, partition.name(), response.eventsBefore())
                        && run.isUndisturbed(last.request.fromNode(), response.eventsBefore())
                        && run.isUndisturbed(last.request.toNode(), response.eventsBefore()))
                .isPresent();
    }

    private boolean exceedsLagTime(long sinceNanos, TraceMessage message) {
        return sinceNanos < message.timeNanos()
                && partition.run().simulatedLagTimeNanos().stream()
                        .anyMatch(lagNanos -> message.timeNanos() - sinceNanos > lagNanos);
    }
}
