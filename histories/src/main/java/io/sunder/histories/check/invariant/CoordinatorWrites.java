package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.invariant.CommitInvariants.Claim;
import io.sunder.histories.check.invariant.CommitInvariants.Kind;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a coordinator acknowledges a write to its partition only after the ISR has it. The response has no
 * offset. But the record comes after all those that the coordinator had sent to its followers when the request arrived,
 * so the acknowledgement claims that the next offset is committed. That bound holds only until the coordinator
 * truncates its log.
 */
final class CoordinatorWrites {
    /** A request, with the lowest offset that its record can get in the leadership that its receiver had then. */
    private record Write(long request, LeaderTenure leadership, long minOffset) {}

    private final TracedPartition partition;
    private final CommitInvariants commits;

    /** The latest write on each connection. */
    private final Map<Long, Write> pending = new HashMap<>();

    CoordinatorWrites(TracedPartition partition, CommitInvariants commits) {
        this.partition = partition;
        this.commits = commits;
    }

    void onRequest(TraceMessage request) {
        partition.leaderships().stream()
                .filter(own -> own.leader().id() == request.toNode() && !own.hasEnded())
                .min(Comparator.comparingLong(LeaderTenure::servedEndOffset))
                .ifPresent(own ->
                        pending.put(request.connection(), new Write(request.sequence(), own, own.servedEndOffset())));
    }

    /** Checks a successful response. */
    Optional<Anomaly> ofAcknowledgement(TraceMessage request, TraceMessage response) {
        Write write = pending.remove(response.connection());
        List<LeaderTenure> all = partition.leaderships();
        if (write == null || write.request != request.sequence() || !all.contains(write.leadership)) {
            return Optional.empty();
        }
        LeaderTenure own = write.leadership;
        LeaderTenure latest = all.get(all.size() - 1);
        Claim claim = new Claim(Kind.COORDINATOR_WRITE, response, write.minOffset + 1);
        // After an unclean election, the record can have any offset. A later leader that has it may have committed it.
        if (partition.startsAfresh(latest, own)
                || (own.hasEnded() && latest.log().commonEndOffset(own.log()) >= claim.offset())
                || mayBeCommittedAfterReelection(write)) {
            return Optional.empty();
        }
        return commits.ofPossibleLeaderships(own.leader(), request, claim)
                .map(broken -> own.hasEnded()
                        ? broken.withMechanism(
                                Mechanism.ACKNOWLEDGED_AS_FOLLOWER, "; it had become a follower in between")
                        : broken);
    }

    /**
     * Returns whether the receiver may have handled the request only after it had followed another leader and was
     * elected again. A request can wait that long, for example behind others on its connection. Its record then comes
     * after those that earlier leaders have committed, and the ISR must have fetched it in the new leadership.
     */
    private boolean mayBeCommittedAfterReelection(Write write) {
        return write.leadership.hasEnded()
                && partition.leaderships().stream()
                        .filter(later -> later.leader() == write.leadership.leader()
                                && later.election().sequence() > write.request
                                && later.firstEpoch() > write.leadership.lastEpoch())
                        .anyMatch(later -> later.permittedOffset() > minStartOffset(later));
    }

    private long minStartOffset(LeaderTenure leadership) {
        return partition
                .predecessor(leadership)
                .map(earlier -> Math.max(0, partition.committed(earlier).offset()))
                .orElse(0L);
    }
}
