package io.sunder.broker.replica;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.protocol.Errors;

/**
 * What a replica does while it follows: what it asks its leader for, and what it makes of the answers: append, truncate, begin
 * anew, or pause. It lives for one leader epoch.
 */
final class FollowerState {
    private final BrokerContext context;
    private final Partition partition;
    private final int leader;
    private final int epoch;
    private boolean asksEpochEnd;
    private Optional<EpochEnd> postponedDivergence = Optional.empty();
    private long pausedUntilMs;
    private long leaderHighWatermark = -1;
    private long lastCaughtUpMs;
    private boolean lastFetchHadRecords;
    private String lastFailure = "";

    /** @param asksEpochEnd whether it must ask where its last epoch ends before it may fetch */
    FollowerState(BrokerContext context, Partition partition, PartitionRegistration state, boolean asksEpochEnd) {
        this.context = context;
        this.partition = partition;
        this.leader = state.leader();
        this.epoch = state.leaderEpoch();
        this.asksEpochEnd = asksEpochEnd;
        this.lastCaughtUpMs = context.nowMs();
    }

    int leader() {
        return leader;
    }

    int epoch() {
        return epoch;
    }

    boolean asksEpochEnd() {
        return asksEpochEnd;
    }

    boolean paused() {
        return context.nowMs() < pausedUntilMs;
    }

    long pausedUntilMs() {
        return pausedUntilMs;
    }

    void pause() {
        pausedUntilMs = context.nowMs() + context.settings().fetchBackoffMs();
    }

    /** Pauses, and says why, unless that is what it said last. */
    private void failed(String why) {
        if (!why.equals(lastFailure)) {
            context.logger().warn("[ReplicaFetcher replicaId={}, leaderId={}] {}", context.brokerId(), leader, why);
        }
        lastFailure = why;
        pause();
    }

    /** Behind and making progress: its next fetch must not wait. */
    boolean catchingUp() {
        return lastFetchHadRecords && partition.log().endOffset() < leaderHighWatermark;
    }

    /** How far it is behind, as it sees it itself. */
    Partition.Lag lag() {
        long records = Math.max(0, leaderHighWatermark - partition.log().endOffset());
        return new Partition.Lag(context.brokerId(), records, context.nowMs() - lastCaughtUpMs);
    }

    /** The question where its last epoch ends. */
    EpochCall.Part question() {
        return new EpochCall.Part(
                partition.id(), epochToTell(), partition.log().epochs().latest().orElseThrow());
    }

    private int epochToTell() {
        return context.behaviour().era().fencesByEpoch() ? epoch : FetchCall.NO_EPOCH;
    }

    /** Its part of the next fetch. */
    FetchCall.Part fetch() {
        ReplicaLog log = partition.log();
        boolean tellsLastEpoch = context.behaviour().era().detectsDivergenceInFetch();
        return new FetchCall.Part(
                partition.id(),
                epochToTell(),
                log.endOffset(),
                tellsLastEpoch ? log.epochs().latest().orElse(FetchCall.NO_EPOCH) : FetchCall.NO_EPOCH,
                log.startOffset(),
                context.settings().fetchMaxBytes());
    }

    /** Takes the answer to {@link #question}, unless the log changed since. */
    void take(EpochCall.Part asked, EpochReply.Part told) {
        boolean asStood = asked.epoch() == partition.log().epochs().latest().orElse(-1);
        if (!asksEpochEnd || !asStood) {
            return;
        }
        if (told.error() == Errors.NONE) {
            diverged(told.end());
        } else {
            failed("Retrying leaderEpoch request for partition " + partition.id() + " as the leader reported an error: "
                    + told.error());
        }
    }

    /** Truncates to what the leader has too, and notes whether it must be asked again. */
    private void diverged(EpochEnd leaderEnd) {
        boolean complete = partition.truncate(leaderEnd);
        asksEpochEnd =
                asksEpochEnd && !complete && partition.log().epochs().latest().isPresent();
        context.changed().accept(partition.id());
    }

    /** Makes up for a truncation that is due before the next fetch; only the defect KAFKA-14704 leaves one behind. */
    void truncatePostponed() {
        Optional<EpochEnd> due = postponedDivergence;
        postponedDivergence = Optional.empty();
        due.ifPresent(this::diverged);
    }

    /**
     * Takes the answer to {@link #fetch}, unless the log changed since: then the next fetch will tell.
     *
     * @return whether records were appended
     */
    boolean take(FetchCall.Part asked, FetchReply.Part told) {
        if (asked.offset() != partition.log().endOffset() || asksEpochEnd) {
            return false;
        }
        if (told.error() == Errors.OFFSET_OUT_OF_RANGE) {
            outOfRange(told.logStartOffset());
        } else if (told.error() != Errors.NONE) {
            failed("Error for partition " + partition.id() + " at offset " + asked.offset() + ": " + told.error());
        } else if (told.diverging().isEmpty()) {
            return append(told);
        } else if (told.logStartOffset() > 0 && told.diverging().get().endOffset() <= told.logStartOffset()) {
            // The leader has forgotten where the logs part, so nothing of this one can be trusted.
            partition.startAnewAt(told.logStartOffset());
            context.changed().accept(partition.id());
        } else if (context.has(Defect.KAFKA_14704)) {
            partition.raiseHighWatermark(told.highWatermark());
            postponedDivergence = told.diverging();
            pause();
            context.changed().accept(partition.id());
        } else {
            diverged(told.diverging().get());
        }
        return false;
    }

    /** Before the leader's log start: begin anew there. Behind its end: ask where the last epoch ends, and truncate. */
    private void outOfRange(long leaderStart) {
        context.logger()
                .info(
                        "{} Current offset {} is out of range; the leader starts at {}",
                        partition,
                        partition.log().endOffset(),
                        leaderStart);
        if (leaderStart > partition.log().endOffset()) {
            partition.startAnewAt(leaderStart);
            context.changed().accept(partition.id());
        } else if (partition.log().epochs().latest().isPresent()) {
            asksEpochEnd = true;
        } else {
            pause();
        }
    }

    private boolean append(FetchReply.Part told) {
        boolean records = told.records().sizeInBytes() > 0;
        try {
            if (records) {
                makeReadyFor(told);
            }
        } catch (CorruptRecordException e) {
            failed("Found invalid messages during fetch for partition " + partition.id() + " offset "
                    + partition.log().endOffset() + ": " + e.getMessage());
            return false;
        }
        long now = context.nowMs();
        if (records) {
            partition.log().appendAsFollower(told.records());
            context.throttles().follower().passed(partition.id(), told.records().sizeInBytes(), now);
        }
        long before = partition.highWatermark();
        partition.raiseHighWatermark(told.highWatermark());
        partition.log().advanceStartOffset(told.logStartOffset(), partition.highWatermark());
        leaderHighWatermark = told.highWatermark();
        lastFetchHadRecords = records;
        if (partition.log().endOffset() >= leaderHighWatermark) {
            lastCaughtUpMs = now;
        }
        if (records || before != partition.highWatermark()) {
            context.changed().accept(partition.id());
        }
        return records;
    }

    /** Throws unless the batches follow on the log, with no gaps but a compaction's, and come from no later epoch than the leader's. */
    private void makeReadyFor(FetchReply.Part told) {
        List<LogSlice.Span> batches = told.records().spans();
        ReplicaLog log = partition.log();
        if (!batches.isEmpty()
                && told.logStartOffset() == log.endOffset()
                && batches.get(0).baseOffset() < log.endOffset()) {
            // DeleteRecords let the leader's log begin within a batch, which is copied whole (KAFKA-6975).
            partition.startAnewAt(batches.get(0).baseOffset());
        }
        long expected = log.endOffset();
        for (LogSlice.Span span : batches) {
            // Only what is committed can have been compacted.
            boolean follows = span.baseOffset() == expected
                    || (span.baseOffset() > expected && span.baseOffset() <= told.highWatermark());
            boolean tooNew = span.leaderEpoch() > epoch && context.behaviour().fencesFollowers();
            if (!follows || span.lastOffset() < span.baseOffset() || tooNew) {
                throw new CorruptRecordException(
                        span + " where offset " + expected + " of epoch " + epoch + " at most was expected");
            }
            expected = span.lastOffset() + 1;
        }
    }
}
