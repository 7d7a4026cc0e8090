package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that deleted records stay deleted on each replica: its log start offset does not fall, not even across a
 * graceful restart, at which Kafka checkpoints it (KIP-107). A follower reports that offset in every fetch. Different
 * replicas delete independently, so the offset that clients see may fall at an election.
 */
final class LogStartInvariant {
    /** A log start offset, and the fetch that reported it. */
    private record Report(long offset, long fetchOffset, TraceMessage request) {}

    private final TracedPartition partition;
    private final Map<Integer, Report> latest = new HashMap<>();

    /** The followers that may still act on a response of {@link #onOffsetUnavailable}. */
    private final Set<Integer> rebuilding = new HashSet<>();

    LogStartInvariant(TracedPartition partition) {
        this.partition = partition;
    }

    /** Checks the latest fetch of a follower against its previous one. */
    Optional<Anomaly> ofLatestFetch(TracedReplica follower, TraceMessage request, FetchApi.Position position) {
        long offset = position.logStartOffset();
        if (offset < 0) {
            return Optional.empty();
        }
        Report previous = latest.put(follower.id(), new Report(offset, position.fetchOffset(), request));
        if (previous == null) {
            return Optional.empty();
        }
        boolean rebuilt = previous.fetchOffset != position.fetchOffset() && rebuilding.remove(follower.id());
        if (previous.offset <= offset || rebuilt || mayHaveReplacedLog(follower, request, position)) {
            return Optional.empty();
        }
        return Optional.of(FaultySteps.at(
                        request,
                        AnomalyKind.LOG_START_REGRESSION,
                        partition,
                        "the log start offset of " + partition.name() + " on broker " + follower.id() + " fell from "
                                + previous.offset + " to " + offset + " without a crash",
                        previous.request.sequence())
                .at(offset, previous.offset - 1));
    }

    /**
     * A truncation below the log start offset leaves an empty log, which other invariants judge. The trace can miss
     * that state if the replica then leads, which takes an unclean election.
     */
    private boolean mayHaveReplacedLog(TracedReplica follower, TraceMessage request, FetchApi.Position position) {
        return position.logStartOffset() == position.fetchOffset()
                || partition.hadUncleanElection()
                || follower.wasRemoved()
                || partition.run().mayHaveLostLogStart(follower.id(), request.eventsBefore());
    }

    /**
     * Records that a leader no longer has the offset of a follower on its disk. The follower may then start a new log,
     * with the leader's log start offset ({@code TierStateMachine}).
     */
    void onOffsetUnavailable(int follower) {
        rebuilding.add(follower);
    }
}
