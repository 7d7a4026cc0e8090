package io.sunder.extension.bugs;

import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.histories.history.event.LoggedChange.AppliedState;
import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The effect of one metadata record that reset a leader's ISR to a state that it already had. This object receives the
 * partition's trace from the AlterPartition response with that state on.
 */
final class IsrReset {
    private static final long LOG_RESOLUTION_NANOS = 1_000_000;

    /** The offsets that the leader committed before a follower had fetched them; {@code toOffset} is exclusive. */
    private record Overtaken(long fromOffset, long toOffset, long eventsBefore) {}

    private final AlterPartitionApi.Result state;
    private final long stateEvent;
    private final long resetNanos;
    private final long highWatermark;
    private final Map<Integer, Long> fetchOffsets = new HashMap<>();

    /** The followers that the leader had proposed, or had reason to propose, before the reset. */
    private final Set<Integer> pending = new HashSet<>();

    private final Map<Integer, Overtaken> overtaken = new HashMap<>();
    private List<Integer> nextIsr = List.of();
    private boolean ended;

    IsrReset(AlterPartitionApi.Result state, long stateEvent, AppliedState reset) {
        this.stateEvent = stateEvent;
        this.state = state;
        this.resetNanos = reset.time();
        this.highWatermark = reset.highWatermark().orElseThrow();
    }

    /**
     * Returns the offsets that the leader committed without a follower whose join was accepted.
     *
     * @param fromProposal whether they count from the state on which the join was proposed, and not only from their
     *     commit
     */
    Stream<BugOccurrence> explanations(String partition, boolean fromProposal) {
        return nextIsr.stream()
                .flatMap(member -> Stream.ofNullable(overtaken.get(member)))
                .map(range -> BugOccurrence.ofReplica(
                        state.leader(),
                        partition,
                        range.fromOffset,
                        range.toOffset - 1,
                        fromProposal ? stateEvent : range.eventsBefore));
    }

    /** Applies a committed state. Once the new member has left again, the leader need not wait for it. */
    void onState(int partitionEpoch, List<Integer> isr) {
        if (partitionEpoch == state.partitionEpoch() + 1) {
            nextIsr = isr;
        }
        if (partitionEpoch > state.partitionEpoch()) {
            pending.retainAll(isr);
        }
    }

    void onProposal(TraceMessage request, AlterPartitionApi.Proposal proposal) {
        if (request.fromNode() == state.leader()) {
            ended |= proposal.partitionEpoch() > state.partitionEpoch();
            if (proposal.partitionEpoch() == state.partitionEpoch()) {
                proposal.isr().forEach(member -> onCandidate(member, request.timeNanos()));
            }
        }
    }

    /**
     * A leader proposes a follower at the fetch that reaches the high watermark, but may send the request much later.
     */
    void onFetch(TraceMessage request, FetchApi.Position position, long arrivalNanos) {
        if (request.toNode() == state.leader() && position.currentLeaderEpoch() >= state.leaderEpoch()) {
            // The broker may also lead later epochs, in which the follower keeps up.
            fetchOffsets.put(request.fromNode(), position.fetchOffset());
            if (position.currentLeaderEpoch() == state.leaderEpoch() && position.fetchOffset() >= highWatermark) {
                onCandidate(request.fromNode(), arrivalNanos);
            }
        } else if (request.fromNode() == state.leader()) {
            ended |= position.currentLeaderEpoch() > state.leaderEpoch();
        }
    }

    private void onCandidate(int follower, long nanos) {
        if (nanos < resetNanos + LOG_RESOLUTION_NANOS && !state.isr().contains(follower)) {
            pending.add(follower);
        }
    }

    /** Applies a response that treats the records below an offset as committed. */
    void onCommitted(TraceMessage response, long offset) {
        if (ended || response.fromNode() != state.leader() || response.timeNanos() < resetNanos) {
            return;
        }
        for (int follower : pending) {
            // What was committed before the reset has another cause.
            long fromOffset = Math.max(highWatermark, fetchOffsets.getOrDefault(follower, 0L));
            if (fromOffset < offset) {
                overtaken.merge(
                        follower,
                        new Overtaken(fromOffset, offset, response.eventsBefore()),
                        (first, next) -> new Overtaken(
                                first.fromOffset, Math.max(first.toOffset, next.toOffset), first.eventsBefore));
            }
        }
    }
}
