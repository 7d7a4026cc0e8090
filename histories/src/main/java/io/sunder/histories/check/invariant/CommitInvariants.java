package io.sunder.histories.check.invariant;

import static io.sunder.histories.check.invariant.FaultySteps.offsets;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.invariant.TracedPartition.Commit;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The invariants on what a broker treats as committed. A record is committed when every member of the ISR has it
 * (Kafka's design documentation, "Replication"; {@code StrongIsr} in the TLA+ specification of KIP-101, KIP-279 and
 * KIP-320), and a pending AlterPartition request can only add to these members (KIP-497).
 *
 * <p>A violation needs two proofs. No fetch that the leader can have received justifies the offset, and the member's
 * log cannot contain it.
 */
final class CommitInvariants {
    /** The ways in which a response treats records as committed. */
    enum Kind {
        HIGH_WATERMARK,
        READ,
        ACKNOWLEDGEMENT,
        COORDINATOR_WRITE
    }

    /** A broker's claim that all records below an offset are committed, and the response that shows or causes it. */
    record Claim(Kind kind, int broker, TraceMessage response, long offset) {
        /** Creates the claim of the sender of a response. */
        Claim(Kind kind, TraceMessage response, long offset) {
            this(kind, response.fromNode(), response, offset);
        }

        private String describe(String partition) {
            return "broker " + broker
                    + switch (kind) {
                        case HIGH_WATERMARK -> " raised the high watermark of " + partition + " to " + offset;
                        case READ -> " returned offset " + (offset - 1) + " of " + partition + " to a consumer";
                        case ACKNOWLEDGEMENT ->
                            " acknowledged offset " + (offset - 1) + " of " + partition + " with acks=all";
                        case COORDINATOR_WRITE ->
                            " acknowledged " + response.body().api() + ", whose record is at offset " + (offset - 1)
                                    + " or later of " + partition;
                    };
        }
    }

    /** A claim that no fetch of an ISR member justifies, although the member may have the records. */
    private record Unconfirmed(LeaderTenure leadership, Claim claim) {}

    private final TracedPartition partition;
    private final Map<Integer, Unconfirmed> unconfirmed = new TreeMap<>();

    CommitInvariants(TracedPartition partition) {
        this.partition = partition;
    }

    /** Checks the claim of a leader in a known epoch. */
    Optional<Anomaly> ofLeader(LeaderTenure leadership, Claim claim) {
        leadership.onCommitted(new Sighting(claim.offset, claim.response.sequence()));
        return isJustified(leadership, claim) ? Optional.empty() : ofIsr(leadership, claim);
    }

    /** Checks the claim of a follower, or of a broker whose role the request does not show. */
    Optional<Anomaly> ofReplica(TracedReplica replica, TraceMessage request, Claim claim) {
        if (claim.offset <= partition.highWatermarkBound(replica, Integer.MAX_VALUE)) {
            return Optional.empty();
        }
        List<LeaderTenure> possible = possibleLeaderships(replica, request);
        if (possible.isEmpty()) {
            return partition.latest().flatMap(leadership -> ofFollower(replica, leadership, claim));
        }
        return ofAny(possible, claim);
    }

    /** Checks an acknowledgement with acks=all. A Produce request has no leader epoch. */
    Optional<Anomaly> ofAcknowledgement(
            TraceMessage request, TraceMessage response, List<TracedBatch> batches, long baseOffset) {
        long count = batches.stream()
                .mapToLong(batch -> batch.lastOffset() - batch.baseOffset() + 1)
                .sum();
        Claim claim = new Claim(Kind.ACKNOWLEDGEMENT, response, baseOffset + count);
        TracedReplica leader = partition.replica(response.fromNode());
        List<LeaderTenure> possible = possibleLeaderships(leader, request);
        return (possible.size() == 1 ? ofLeader(possible.get(0), claim) : ofAny(possible, claim))
                .or(() -> possible.stream() // any of them may have had enough copies
                        .map(own -> ofCopies(own, request, claim))
                        .reduce((earlier, later) -> earlier.isEmpty() ? earlier : later)
                        .orElse(Optional.empty()))
                .or(() -> batches.isEmpty() ? Optional.empty() : ofBatch(leader, claim, batches.get(0), baseOffset));
    }

    /**
     * Checks that the leader has an acknowledged batch at its offset. A committed batch is never replaced, unless an
     * election or the broker itself may have lost records.
     */
    private Optional<Anomaly> ofBatch(TracedReplica leader, Claim claim, TracedBatch sent, long baseOffset) {
        return leader.rewritten()
                .otherThan(sent, baseOffset)
                .filter(other -> !partition.hadUncleanElection() && !partition.mayHaveLostData(leader, claim.response))
                .map(other -> FaultySteps.at(
                                claim.response,
                                AnomalyKind.PREMATURE_COMMIT,
                                partition,
                                claim.describe(partition.name()) + ", although it had truncated its log, and had"
                                        + " another batch at offset " + baseOffset,
                                claim.response.request())
                        .at(baseOffset, claim.offset - 1));
    }

    /** Checks a claim that any leadership of a broker since the request may justify. */
    Optional<Anomaly> ofPossibleLeaderships(TracedReplica leader, TraceMessage request, Claim claim) {
        return ofAny(possibleLeaderships(leader, request), claim);
    }

    private List<LeaderTenure> possibleLeaderships(TracedReplica replica, TraceMessage request) {
        List<LeaderTenure> possible = partition.leaderships().stream()
                .filter(own -> own.leader() == replica && !own.endedBefore(request.sequence()))
                .toList();
        // A broker that has not shown any epoch may still lead in one from before the trace.
        if (replica.knownEpochSequence() < 0 || replica.knownEpochSequence() > request.sequence()) {
            return replica.highWatermarkBound() == LogBound.UNBOUNDED ? List.of() : possible;
        }
        return possible.stream()
                .filter(own -> own.hasEnded() || own.lastEpoch() >= replica.knownEpoch())
                .toList();
    }

    private Optional<Anomaly> ofAny(List<LeaderTenure> possible, Claim claim) {
        return possible.isEmpty() || possible.stream().anyMatch(own -> isJustified(own, claim))
                ? Optional.empty()
                : ofIsr(possible.get(possible.size() - 1), claim);
    }

    private boolean isJustified(LeaderTenure leadership, Claim claim) {
        return claim.offset <= Math.max(0, leadership.permittedOffset())
                || claim.offset <= partition.inheritedOffset(leadership);
    }

    private Optional<Anomaly> ofIsr(LeaderTenure leadership, Claim claim) {
        for (int member : leadership.isr()) {
            if (member != leadership.leader().id() && leadership.acknowledgedOffset(member) < claim.offset) {
                Optional<Anomaly> broken = ofMember(leadership, member, claim, "lacked %s");
                if (broken.isPresent()) {
                    return broken;
                }
                if (partition.replica(member).lastFetch().sequence() < 0) {
                    continue; // it may have confirmed the offset before the trace began
                }
                unconfirmed.merge(
                        member,
                        new Unconfirmed(leadership, claim),
                        (old, next) -> isPending(member, old) && old.claim.offset >= claim.offset ? old : next);
            }
        }
        return Optional.empty();
    }

    /**
     * Checks an earlier unjustified claim again, after a message has shown more of a replica's log. The claim expires
     * once the replica may have lost the records legally.
     *
     * @param current the leadership in which the replica sent the message, as the leader or as a follower
     */
    Optional<Anomaly> ofUnconfirmed(TracedReplica replica, LeaderTenure current, TraceMessage message) {
        int member = replica.id();
        Unconfirmed claim = unconfirmed.get(member);
        if (claim != null
                && (partition.mayHaveLostData(replica, message) || partition.startsAfresh(current, claim.leadership))) {
            unconfirmed.remove(member);
        }
        return Optional.ofNullable(unconfirmed.get(member))
                .filter(earlier -> isPending(member, earlier))
                .flatMap(earlier -> ofMember(
                        earlier.leadership,
                        member,
                        earlier.claim,
                        "had not confirmed %s, and turned out to lack them"));
    }

    private static boolean isPending(int member, Unconfirmed earlier) {
        return earlier.leadership.isr().contains(member)
                && earlier.leadership.acknowledgedOffset(member) < earlier.claim.offset;
    }

    private Optional<Anomaly> ofMember(LeaderTenure leadership, int member, Claim claim, String lacks) {
        TracedReplica replica = partition.replica(member);
        long commonOffset = replica.log().commonEndOffset(leadership.log());
        if (commonOffset >= claim.offset) {
            return Optional.empty();
        }
        Optional<LeaderTenure> stale = partition.leaderships().stream()
                .filter(own -> own.leader() == leadership.leader() && own.lastEpoch() < leadership.firstEpoch())
                .filter(own -> !own.hasEnded() && own.acknowledgedOffset(member) >= claim.offset)
                // The leader may never have entered an epoch in which it accepted no fetch.
                .reduce((earlier, later) -> later.accepted(member).sequence() < 0 ? earlier : later);
        String diverged = stale.isEmpty() && replica.lastFetch().offset() >= claim.offset
                ? "; its fetch at offset " + replica.lastFetch().offset() + " came from a diverged log"
                : "";
        Anomaly broken = FaultySteps.at(
                        claim.response,
                        AnomalyKind.PREMATURE_COMMIT,
                        partition,
                        claim.describe(partition.name()) + ", although ISR member " + member + " "
                                + lacks.replace("%s", offsets(commonOffset, claim.offset)) + diverged,
                        replica.lastFetch().sequence(),
                        stale.map(own -> own.accepted(member).sequence()).orElse(-1L),
                        stale.map(own -> leadership.election().sequence()).orElse(-1L))
                .at(commonOffset, claim.offset - 1);
        // The leader goes on to commit everything that the stale fetch covers.
        return Optional.of(stale.map(own -> broken.at(commonOffset, own.acknowledgedOffset(member) - 1)
                        .withMechanism(
                                Mechanism.MISSED_EPOCH,
                                "; the leader had missed epoch " + (own.lastEpoch() + 1)
                                        + " and relied on a fetch of epoch " + own.lastEpoch()))
                .orElse(broken));
    }

    /**
     * Checks a follower that fetches again after a diverging epoch. Replica reads bypass the links, so only the history
     * shows the high watermark that it had in between. An earlier read may precede a permitted loss of records.
     */
    Optional<Anomaly> ofReplicaReads(TracedReplica follower, LeaderTenure leadership, TraceMessage request) {
        return follower.pendingDivergence()
                .filter(divergence -> !partition.mayHaveLostData(follower, request))
                .map(divergence -> new Claim(
                        Kind.HIGH_WATERMARK,
                        follower.id(),
                        divergence.response(),
                        partition
                                .run()
                                .readHighWatermark(
                                        partition.name(),
                                        follower.id(),
                                        divergence.response().eventsBefore(),
                                        request.eventsBefore())))
                .filter(claim -> claim.offset > partition.highWatermarkBound(follower, Integer.MAX_VALUE))
                .flatMap(claim -> ofFollower(follower, leadership, claim));
    }

    /** A follower takes its high watermark only from a response that its log matches (KIP-595, KAFKA-14704). */
    private Optional<Anomaly> ofFollower(TracedReplica follower, LeaderTenure leadership, Claim claim) {
        long commonOffset = follower.log().commonEndOffset(leadership.log());
        if (commonOffset >= claim.offset || follower.log().endOffsetUpTo(Integer.MAX_VALUE) < claim.offset) {
            return Optional.empty();
        }
        return Optional.of(FaultySteps.at(
                        claim.response,
                        AnomalyKind.PREMATURE_COMMIT,
                        partition,
                        claim.describe(partition.name()) + " as a follower, before it had truncated "
                                + offsets(commonOffset, claim.offset) + ", which leader "
                                + leadership.leader().id() + " does not have",
                        follower.lastFetch().sequence())
                .at(commonOffset, claim.offset - 1));
    }

    /** An acknowledgement with acks=all needs {@code min.insync.replicas} copies ({@code TopicConfig}; KIP-966). */
    private Optional<Anomaly> ofCopies(LeaderTenure leadership, TraceMessage request, Claim claim) {
        int required = Math.min(
                partition.minReplicas(),
                partition.run().lowestMinIsr(partition.name(), request.eventsBefore(), claim.response.eventsBefore()));
        long copies = partition.replicas().stream()
                .filter(replica -> replica == leadership.leader()
                        || leadership.acknowledgedOffset(replica.id()) >= claim.offset
                        || replica.log().commonEndOffset(leadership.log()) >= claim.offset)
                .count();
        if (copies >= required || claim.offset <= partition.inheritedOffset(leadership)) {
            return Optional.empty();
        }
        return Optional.of(FaultySteps.at(
                        claim.response,
                        AnomalyKind.UNDER_REPLICATED_ACK,
                        partition,
                        claim.describe(partition.name()) + ", although at most " + copies
                                + (copies == 1 ? " replica" : " replicas") + " had it and min.insync.replicas is "
                                + required,
                        claim.response.request())
                .at(claim.offset - 1, claim.offset - 1));
    }

    /** A new leader returns no end offset until its high watermark has reached the start of its epoch (KIP-207). */
    Optional<Anomaly> ofEndOffset(LeaderTenure leadership, TraceMessage response, long endOffset) {
        return committedBefore(leadership)
                .filter(commit -> endOffset < commit.offset())
                .map(commit -> FaultySteps.at(
                                response,
                                AnomalyKind.PREMATURE_END_OFFSET,
                                partition,
                                "broker " + response.from() + ", the new leader of " + partition.name()
                                        + ", returned the end offset " + endOffset
                                        + " before its high watermark had reached "
                                        + commit.offset() + ", which an earlier leader had committed",
                                commit.sequence(),
                                leadership.election().sequence())
                        .at(endOffset, commit.offset() - 1)
                        .withMechanism(
                                leadership.permittedOffset() >= commit.offset()
                                        ? Mechanism.HIGH_WATERMARK_CAUGHT_UP
                                        : Mechanism.HIGH_WATERMARK_STILL_BEHIND,
                                ""));
    }

    /** An offset up to the log end offset is not out of range, unless it was deleted (KIP-392). */
    Optional<Anomaly> ofOutOfRange(LeaderTenure leadership, TraceMessage response, long fetchOffset) {
        return committedBefore(leadership)
                .filter(commit -> 0 <= fetchOffset && fetchOffset <= commit.offset())
                .filter(commit ->
                        leadership.log().commonEndOffset(commit.leadership().log()) >= commit.offset()
                                && !partition.mayHaveLostData(leadership.leader(), response))
                .map(commit -> FaultySteps.at(
                        response,
                        AnomalyKind.PREMATURE_END_OFFSET,
                        partition,
                        "broker " + response.from() + ", the new leader of " + partition.name()
                                + ", told a consumer that offset " + fetchOffset
                                + " is out of range, although an earlier leader had raised the high watermark to "
                                + commit.offset(),
                        response.request(),
                        commit.sequence(),
                        leadership.election().sequence()));
    }

    private Optional<Commit> committedBefore(LeaderTenure leadership) {
        return partition
                .predecessor(leadership)
                .filter(_ -> leadership.isClean())
                .map(partition::committed);
    }
}
