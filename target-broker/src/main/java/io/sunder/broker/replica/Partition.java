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

/** One replica: its log, its high watermark, and its part as leader or as follower of the current leader epoch. */
public final class Partition {
    private final BrokerContext context;
    private final ReplicaLog log;
    private PartitionRegistration state;
    private Optional<LeaderState> leader = Optional.empty();
    private Optional<FollowerState> follower = Optional.empty();
    private int lastLeader = PartitionRegistration.NO_LEADER;
    private long highWatermark;

    Partition(BrokerContext context, PartitionRegistration state, ReplicaLog log, long checkpointedHighWatermark) {
        this.context = context;
        this.state = state;
        this.log = log;
        this.highWatermark = Math.max(log.startOffset(), Math.min(checkpointedHighWatermark, log.endOffset()));
        take(state);
    }

    /** Topic and number. */
    public TopicPartition id() {
        return state.id();
    }

    /** What the controller last said of it. */
    public PartitionRegistration state() {
        return state;
    }

    /** Its log. */
    public ReplicaLog log() {
        return log;
    }

    /** Everything before this offset is known here to be committed. */
    public long highWatermark() {
        return highWatermark;
    }

    /** Every transaction before this offset is known here to be decided. */
    public long lastStableOffset() {
        return log.lastStableOffset(highWatermark);
    }

    /** How lines of the log about it begin. */
    @Override
    public String toString() {
        return "[Partition " + id() + " broker=" + context.brokerId() + "]";
    }

    /** Whether this replica leads, as far as it knows. */
    public boolean leads() {
        return leader.isPresent();
    }

    /** The broker it follows, if it does. */
    public OptionalInt follows() {
        return follower.map(f -> OptionalInt.of(f.leader())).orElse(OptionalInt.empty());
    }

    boolean leads(LeaderState asked) {
        return leader.filter(l -> l == asked).isPresent();
    }

    Optional<LeaderState> leader() {
        return leader;
    }

    Optional<FollowerState> follower() {
        return follower;
    }

    /**
     * Which follower a consumer should read from (KIP-392).
     *
     * @param rack the consumer's rack, or ""
     * @param offset where it wants to read: a follower that is not there yet is of no use
     * @return a follower, or empty to stay with the leader: it is in that rack, or nobody fit is. Only members of the ISR
     *     with a session are fit: others may lag without bound (KAFKA-14372, KAFKA-15390)
     */
    public OptionalInt preferredReplica(String rack, long offset) {
        return leader.map(l -> l.preferredReplica(rack, offset)).orElse(OptionalInt.empty());
    }

    /** Everybody who may be in the ISR, as the leader sees it; empty on followers. */
    public List<Integer> maximalIsr() {
        return leader.map(l -> l.isr().maximal()).orElse(List.of());
    }

    /** Whether the members' progress allows a higher high watermark than this leader's; never, unless a defect is on. */
    public boolean highWatermarkIsStale() {
        return leader.filter(l -> !l.underMinIsr() && l.allowedHighWatermark() > highWatermark)
                .isPresent();
    }

    /** Takes a newer state; an older one, such as a late answer, changes nothing. */
    void apply(PartitionRegistration newer) {
        if (newer.partitionEpoch() > state.partitionEpoch()) {
            take(newer);
        }
    }

    private void take(PartitionRegistration newer) {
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
            lead(newer);
        } else if (newer.leader() != PartitionRegistration.NO_LEADER) {
            follow(newer);
        }
        lastLeader = newer.leader();
    }

    private void lead(PartitionRegistration newer) {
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
        next.advanceHighWatermark();
    }

    private void follow(PartitionRegistration newer) {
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
        boolean asks = !toHighWatermark
                && !behaviour.era().detectsDivergenceInFetch()
                && !sameLeader
                && log.epochs().latest().isPresent();
        follower = Optional.of(new FollowerState(context, this, newer, asks));
    }

    /** Raises the high watermark; it never goes back but by truncation. */
    void raiseHighWatermark(long to) {
        highWatermark = Math.max(highWatermark, Math.min(to, log.endOffset()));
    }

    /**
     * Removes what the leader's log does not have, or, if the leader knows no epochs, all above the high watermark. Also when
     * no record goes: epochs without a record that begin there must go, or the leader is asked for ever.
     *
     * @return whether that was all; if not, the leader must be asked again
     */
    boolean truncate(EpochEnd leaderEnd) {
        Truncation truncation = log.epochs().truncation(leaderEnd, log.endOffset(), highWatermark);
        if (truncation.offset() < log.endOffset() || !context.has(Defect.KAFKA_10706)) {
            tell(truncation, leaderEnd);
            log.truncateTo(truncation.offset());
            highWatermark = Math.min(highWatermark, log.endOffset());
        }
        return truncation.complete();
    }

    private void tell(Truncation truncation, EpochEnd leaderEnd) {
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

    void startAnewAt(long offset) {
        context.logger().info("{} Truncate and start at offset {}; the log ended at {}", this, offset, log.endOffset());
        log.truncateFullyAndStartAt(offset);
        highWatermark = offset;
    }

    /** Whether an asker's epoch fits; a request without one always does. */
    Errors fence(int askersEpoch) {
        if (askersEpoch < 0 || askersEpoch == state.leaderEpoch()) {
            return Errors.NONE;
        }
        return askersEpoch < state.leaderEpoch() ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH;
    }

    /**
     * Appends a producer's batch as leader.
     *
     * @param done hears the outcome: at once, or with acks=all once the batch is committed, the time is over, or the
     *     leader ends
     * @return the offsets, unless the batch was refused, in which case {@code done} was told why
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
     * Gives up the records before an offset, as leader.
     *
     * @param done hears NONE once all replicas that live have done so, too; OFFSET_OUT_OF_RANGE beyond the high watermark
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

    /** Answers where an epoch ends, as leader. */
    EpochReply.Part endOfEpoch(EpochCall.Part asked) {
        Errors fenced = fence(asked.currentEpoch());
        if (fenced == Errors.NONE && leader.isEmpty()) {
            fenced = Errors.NOT_LEADER_OR_FOLLOWER;
        }
        if (fenced != Errors.NONE) {
            return new EpochReply.Part(id(), fenced, EpochEnd.UNDEFINED);
        }
        boolean oneStep = context.behaviour().era() == ProtocolEra.KIP_101 || context.has(Defect.KIP_279);
        EpochEnd end = oneStep ? startOfNextEpoch(asked.epoch()) : log.endOfEpoch(asked.epoch());
        return new EpochReply.Part(id(), Errors.NONE, end);
    }

    /** KIP-101's answer: whether this log knows the epoch asked for makes no difference. */
    private EpochEnd startOfNextEpoch(int epoch) {
        for (EpochEntry entry : log.epochs().entries()) {
            if (entry.epoch() > epoch) {
                return new EpochEnd(epoch, entry.startOffset());
            }
        }
        return log.endOfEpoch(epoch);
    }

    /** Where consumers' next new record will be: the high watermark, once it is known to be up to date (KIP-207). */
    public ListedOffset latestVisible(int askersEpoch) {
        Errors fenced = fence(askersEpoch);
        if (fenced != Errors.NONE) {
            return new ListedOffset(fenced, -1, -1);
        }
        if (leader.isEmpty()) {
            return new ListedOffset(Errors.NOT_LEADER_OR_FOLLOWER, -1, -1);
        }
        boolean lagging = highWatermark < leader.get().startOffset();
        if (lagging && !context.has(Defect.KIP_207)) {
            return new ListedOffset(Errors.OFFSET_NOT_AVAILABLE, -1, -1);
        }
        return new ListedOffset(Errors.NONE, highWatermark, state.leaderEpoch());
    }

    /**
     * How far behind the replicas are: as a leader one entry for each follower, as a follower one for this replica.
     *
     * @return lags in the order of the replicas' ids
     */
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
     * How far a replica is behind.
     *
     * @param replica its broker id
     * @param records records that it lacks: up to the leader's end as the leader sees it, up to the leader's high
     *     watermark as the follower sees it
     * @param ms time since it last had everything
     */
    public record Lag(int replica, long records, long ms) {}

    /**
     * Answer to a question for an offset.
     *
     * @param error NONE, or why there is none
     * @param offset the offset, -1 on errors
     * @param leaderEpoch epoch of the leader that answers, -1 on errors
     */
    public record ListedOffset(Errors error, long offset, int leaderEpoch) {}
}
