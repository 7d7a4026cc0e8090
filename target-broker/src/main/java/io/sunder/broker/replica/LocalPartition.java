package io.sunder.broker.replica;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.defect.ProtocolEra;
import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.LeaderEpochs.EpochEntry;
import io.sunder.broker.replica.LeaderEpochs.Truncation;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;

/** A local replica: its log, its high watermark, and its leader or follower state for the current leader epoch. */
public final class LocalPartition {
    private final BrokerContext context;
    private final ReplicaLog log;
    private PartitionRegistration state;
    private Optional<LeaderState> leader = Optional.empty();
    private Optional<FollowerState> follower = Optional.empty();
    private int lastLeader = PartitionRegistration.NO_LEADER;
    private long highWatermark;

    LocalPartition(BrokerContext context, PartitionRegistration state, ReplicaLog log, long checkpointedHighWatermark) {
        this.context = context;
        this.state = state;
        this.log = log;
        this.highWatermark = Math.max(log.startOffset(), Math.min(checkpointedHighWatermark, log.endOffset()));
        transitionTo(state);
    }

    /** Returns the topic and partition number. */
    public TopicPartition id() {
        return state.id();
    }

    /** Returns the latest state received from the controller. */
    public PartitionRegistration state() {
        return state;
    }

    /** Returns the local log. */
    public ReplicaLog log() {
        return log;
    }

    /** Returns the local high watermark. All records below it are committed. */
    public long highWatermark() {
        return highWatermark;
    }

    /** Returns the prefix of log messages about this partition. */
    @Override
    public String toString() {
        return "[Partition " + id() + " broker=" + context.brokerId() + "]";
    }

    /** Returns whether this replica is the leader according to its own metadata. */
    public boolean isLeader() {
        return leader.isPresent();
    }

    /** Returns the leader's broker id if this replica is a follower. */
    public OptionalInt followedLeaderId() {
        return follower.map(f -> OptionalInt.of(f.leader())).orElse(OptionalInt.empty());
    }

    boolean isLeader(LeaderState expected) {
        return leader.filter(l -> l == expected).isPresent();
    }

    Optional<LeaderState> leader() {
        return leader;
    }

    Optional<FollowerState> follower() {
        return follower;
    }

    /**
     * Selects the follower that a consumer should fetch from (KIP-392). Only active ISR members qualify, because other
     * replicas can lag without bound (KAFKA-14372, KAFKA-15390).
     *
     * @param rack the consumer's rack, or ""
     * @param offset the fetch offset, which the follower must have reached
     * @param currentLeaderEpoch the epoch in the request, or -1 if it has none
     * @return a follower, or empty if the leader is in that rack, no follower qualifies, or the epoch must be rejected
     */
    public OptionalInt preferredReplica(String rack, long offset, int currentLeaderEpoch) {
        return leader.filter(l -> currentLeaderEpoch < 0 || currentLeaderEpoch == state.leaderEpoch())
                .map(l -> l.preferredReplica(rack, offset))
                .orElse(OptionalInt.empty());
    }

    /** Returns the union of the committed and the proposed ISR; empty on a follower. */
    public List<Integer> maximalIsr() {
        return leader.map(l -> l.isr().maximal()).orElse(List.of());
    }

    /** Returns whether this leader's high watermark is lower than the ISR allows. Only a defect can cause that. */
    public boolean highWatermarkIsStale() {
        return leader.filter(l -> !l.underMinIsr() && l.allowedHighWatermark() > highWatermark)
                .isPresent();
    }

    /** Applies a newer state. Ignores an older one, for example from a delayed response. */
    void apply(PartitionRegistration newer) {
        if (newer.partitionEpoch() > state.partitionEpoch()) {
            transitionTo(newer);
        }
    }

    private void transitionTo(PartitionRegistration newer) {
        boolean sameEpoch = newer.leaderEpoch() == state.leaderEpoch();
        state = newer;
        if (sameEpoch && leader.isPresent()) {
            leader.get().apply(newer);
            return;
        }
        if (sameEpoch && follower.isPresent()) {
            return;
        }
        Optional<LeaderState> before = leader;
        leader = Optional.empty();
        follower = Optional.empty();
        before.ifPresent(LeaderState::stepDown);
        if (newer.leader() == context.brokerId()) {
            makeLeader(newer);
        } else if (newer.leader() != PartitionRegistration.NO_LEADER) {
            makeFollower(newer);
        }
        lastLeader = newer.leader();
    }

    private void makeLeader(PartitionRegistration newer) {
        context.logger()
                .info(
                        "{} Leader {} starts at leader epoch {} from offset {} with high watermark {}, ISR {}",
                        this,
                        id(),
                        newer.leaderEpoch(),
                        log.endOffset(),
                        highWatermark,
                        newer.isr());
        if (!context.has(Defect.KAFKA_7415)) {
            log.assignEpoch(newer.leaderEpoch(), log.endOffset());
        }
        LeaderState next = new LeaderState(context, this, newer);
        leader = Optional.of(next);
        next.maybeIncrementLeaderHW();
    }

    private void makeFollower(PartitionRegistration newer) {
        context.logger()
                .info(
                        "{} Follower {} starts at leader epoch {} from offset {} with high watermark {}. Current leader is {}",
                        this,
                        id(),
                        newer.leaderEpoch(),
                        log.endOffset(),
                        highWatermark,
                        newer.leader());
        Behaviour behaviour = context.behaviour();
        boolean toHighWatermark = behaviour.era() == ProtocolEra.HIGH_WATERMARK || behaviour.has(Defect.KIP_101);
        if (toHighWatermark) {
            truncate(EpochEnd.UNDEFINED);
        }
        boolean sameLeader = behaviour.has(Defect.KAFKA_7164) && lastLeader == newer.leader();
        boolean needsEpochEndOffset = !toHighWatermark
                && !behaviour.era().detectsDivergenceInFetch()
                && !sameLeader
                && log.epochs().latest().isPresent();
        follower = Optional.of(new FollowerState(context, this, newer, needsEpochEndOffset));
    }

    /** Raises the high watermark. Only truncation lowers it. */
    void raiseHighWatermark(long to) {
        highWatermark = Math.max(highWatermark, Math.min(to, log.endOffset()));
    }

    /**
     * Truncates the records that are not in the leader's log, or to the high watermark if the leader's epoch is
     * undefined. The log is truncated even if no record is removed: empty epochs that start at the truncation offset
     * must be dropped, or the follower would repeat the request forever.
     *
     * @return whether truncation is complete; if not, the follower must send another request
     */
    boolean truncate(EpochEnd leaderEnd) {
        Truncation truncation = log.epochs().truncation(leaderEnd, log.endOffset(), highWatermark);
        if (truncation.offset() < log.endOffset() || !context.has(Defect.KAFKA_10706)) {
            logTruncation(truncation, leaderEnd);
            log.truncateTo(truncation.offset());
            highWatermark = Math.min(highWatermark, log.endOffset());
        }
        return truncation.complete();
    }

    private void logTruncation(Truncation truncation, EpochEnd leaderEnd) {
        Logger logger = context.logger();
        long offset = truncation.offset();
        logger.info(
                "{} Truncating partition {} with TruncationState(offset={}, completed={}) due to {}",
                this,
                id(),
                offset,
                truncation.complete(),
                leaderEnd.defined() ? "leader epoch and offset " + leaderEnd : "local high watermark " + highWatermark);
        if (offset < log.endOffset()) {
            logger.info("{} Truncating to offset {} from log end offset {}", this, offset, log.endOffset());
        }
        if (offset < highWatermark) {
            logger.warn("{} Truncating {} to offset {} below high watermark {}", this, id(), offset, highWatermark);
        }
    }

    void truncateFullyAndStartAt(long offset) {
        context.logger().info("{} Truncate and start at offset {}; the log ended at {}", this, offset, log.endOffset());
        log.truncateFullyAndStartAt(offset);
        highWatermark = offset;
    }

    /** Validates the current leader epoch of a request. A request without an epoch is always valid. */
    Errors checkCurrentLeaderEpoch(int requestEpoch) {
        if (requestEpoch < 0 || requestEpoch == state.leaderEpoch()) {
            return Errors.NONE;
        }
        return requestEpoch < state.leaderEpoch() ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH;
    }

    /**
     * Appends a producer's batch as the leader.
     *
     * @param done receives the result: immediately, or with acks=all when the batch is committed, the timeout expires
     *     or the leader steps down
     * @return the offsets, or empty if the batch was rejected, in which case {@code done} has received the error
     */
    public Optional<ReplicaLog.Appended> append(LogSlice batch, boolean acksAll, int timeoutMs, Consumer<Errors> done) {
        if (leader.isEmpty()) {
            done.accept(Errors.NOT_LEADER_OR_FOLLOWER);
            return Optional.empty();
        }
        if (acksAll && leader.get().underMinIsr()) {
            done.accept(Errors.NOT_ENOUGH_REPLICAS);
            return Optional.empty();
        }
        return Optional.of(leader.get().append(batch, acksAll, context.nowMs() + timeoutMs, done));
    }

    /**
     * Deletes the records before an offset as the leader.
     *
     * @param done receives NONE once all live replicas have deleted them, or OFFSET_OUT_OF_RANGE if the offset is above
     *     the high watermark
     */
    public void deleteRecords(long before, int timeoutMs, Consumer<Errors> done) {
        if (leader.isEmpty()) {
            done.accept(Errors.NOT_LEADER_OR_FOLLOWER);
        } else if (before < 0 || before > highWatermark) {
            done.accept(Errors.OFFSET_OUT_OF_RANGE);
        } else {
            leader.get().deleteRecords(before, context.nowMs() + timeoutMs, done);
        }
    }

    private Errors checkLeadership(int requestEpoch) {
        Errors error = checkCurrentLeaderEpoch(requestEpoch);
        return error == Errors.NONE && leader.isEmpty() ? Errors.NOT_LEADER_OR_FOLLOWER : error;
    }

    /** Handles an OffsetForLeaderEpoch request as the leader. */
    EpochReply.Part endOfEpoch(EpochCall.Part request) {
        Errors error = checkLeadership(request.currentEpoch());
        if (error != Errors.NONE) {
            return new EpochReply.Part(id(), error, EpochEnd.UNDEFINED);
        }
        boolean oneStep = context.behaviour().era() == ProtocolEra.KIP_101 || context.has(Defect.KIP_279);
        EpochEnd end = oneStep ? startOfNextEpoch(request.epoch()) : log.endOfEpoch(request.epoch());
        return new EpochReply.Part(id(), Errors.NONE, end);
    }

    /** Returns the KIP-101 response, which ignores whether this log contains the requested epoch. */
    private EpochEnd startOfNextEpoch(int epoch) {
        for (EpochEntry entry : log.epochs().entries()) {
            if (entry.epoch() > epoch) {
                return new EpochEnd(epoch, entry.startOffset());
            }
        }
        return log.endOfEpoch(epoch);
    }

    /** Returns the latest offset for consumers: the high watermark, once it is known to be up to date (KIP-207). */
    public ListedOffset latestOffset(int requestEpoch) {
        Errors error = checkLeadership(requestEpoch);
        if (error != Errors.NONE) {
            return new ListedOffset(error, -1, -1);
        }
        boolean lagging = highWatermark < leader.get().startOffset();
        if (lagging && !context.has(Defect.KIP_207)) {
            return new ListedOffset(Errors.OFFSET_NOT_AVAILABLE, -1, -1);
        }
        return new ListedOffset(Errors.NONE, highWatermark, state.leaderEpoch());
    }

    /** Returns the lag of each follower by replica id on a leader, or the local lag on a follower. */
    public List<Lag> lags() {
        long now = context.nowMs();
        List<Lag> lags = new ArrayList<>();
        leader.ifPresent(l -> l.followers()
                .forEach((replica, progress) -> lags.add(new Lag(
                        replica,
                        log.endOffset() - Math.max(progress.endOffset(), 0),
                        progress.lagMs(log.endOffset(), now)))));
        follower.ifPresent(f -> lags.add(f.lag()));
        return lags;
    }

    /**
     * The lag of a replica.
     *
     * @param records the number of missing records: up to the leader's log end offset as seen by the leader, or up to
     *     the leader's high watermark as seen by the follower
     * @param ms the time since the replica was last caught up
     */
    public record Lag(int replica, long records, long ms) {}

    /** The result of an offset lookup, with the responding leader's epoch. Both numbers are -1 on error. */
    public record ListedOffset(Errors error, long offset, int leaderEpoch) {}
}
