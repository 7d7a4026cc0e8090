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
 * The state of a follower replica for one leader epoch. It builds the requests to the leader and processes the
 * responses by appending, truncating, resetting the log or backing off.
 */
final class FollowerState {
    private final BrokerContext context;
    private final LocalPartition partition;
    private final int leader;
    private final int epoch;
    private boolean needsEpochEndOffset;
    private Optional<EpochEnd> postponedDivergence = Optional.empty();
    private long pausedUntilMs;
    private long leaderHighWatermark = -1;
    private long lastCaughtUpMs;
    private boolean lastFetchHadRecords;
    private String lastFailure = "";

    /** If {@code needsEpochEndOffset} is true, the follower sends OffsetForLeaderEpoch before its first fetch. */
    FollowerState(
            BrokerContext context, LocalPartition partition, PartitionRegistration state, boolean needsEpochEndOffset) {
        this.context = context;
        this.partition = partition;
        this.leader = state.leader();
        this.epoch = state.leaderEpoch();
        this.needsEpochEndOffset = needsEpochEndOffset;
        this.lastCaughtUpMs = context.nowMs();
    }

    int leader() {
        return leader;
    }

    int epoch() {
        return epoch;
    }

    boolean needsEpochEndOffset() {
        return needsEpochEndOffset;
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

    /** Backs off and logs the reason, unless it is the same as the previous one. */
    private void handleError(String reason) {
        if (!reason.equals(lastFailure)) {
            context.logger().warn("[ReplicaFetcher replicaId={}, leaderId={}] {}", context.brokerId(), leader, reason);
        }
        lastFailure = reason;
        pause();
    }

    /** Returns whether the follower is behind and making progress, in which case its next fetch must not wait. */
    boolean catchingUp() {
        return lastFetchHadRecords && partition.log().endOffset() < leaderHighWatermark;
    }

    /** Returns the follower's own view of its lag. */
    LocalPartition.Lag lag() {
        long records = Math.max(0, leaderHighWatermark - partition.log().endOffset());
        return new LocalPartition.Lag(context.brokerId(), records, context.nowMs() - lastCaughtUpMs);
    }

    /** Builds the request for the end offset of the follower's latest epoch. */
    EpochCall.Part epochRequest() {
        return new EpochCall.Part(
                partition.id(),
                currentLeaderEpoch(),
                partition.log().epochs().latest().orElseThrow());
    }

    private int currentLeaderEpoch() {
        return context.behaviour().era().fencesByEpoch() ? epoch : FetchCall.NO_EPOCH;
    }

    /** Builds this partition's part of the next fetch request. */
    FetchCall.Part fetch() {
        ReplicaLog log = partition.log();
        boolean sendsLastFetchedEpoch = context.behaviour().era().detectsDivergenceInFetch();
        return new FetchCall.Part(
                partition.id(),
                currentLeaderEpoch(),
                log.endOffset(),
                sendsLastFetchedEpoch ? log.epochs().latest().orElse(FetchCall.NO_EPOCH) : FetchCall.NO_EPOCH,
                log.startOffset(),
                context.settings().fetchMaxBytes());
    }

    /** Processes the response to {@link #epochRequest}, unless the log has changed since the request. */
    void processResponse(EpochCall.Part request, EpochReply.Part response) {
        boolean unchanged = request.epoch() == partition.log().epochs().latest().orElse(-1);
        if (!needsEpochEndOffset || !unchanged) {
            return;
        }
        if (response.error() == Errors.NONE) {
            truncateToLeader(response.end());
        } else {
            handleError("Retrying leaderEpoch request for partition " + partition.id()
                    + " as the leader reported an error: " + response.error());
        }
    }

    /** Truncates to the prefix shared with the leader, and records whether another request is needed. */
    private void truncateToLeader(EpochEnd leaderEnd) {
        boolean complete = partition.truncate(leaderEnd);
        needsEpochEndOffset = needsEpochEndOffset
                && !complete
                && partition.log().epochs().latest().isPresent();
        context.onPartitionChange().accept(partition.id());
    }

    /** Performs a postponed truncation before the next fetch. Only the defect KAFKA-14704 postpones one. */
    void truncatePostponed() {
        Optional<EpochEnd> due = postponedDivergence;
        postponedDivergence = Optional.empty();
        due.ifPresent(this::truncateToLeader);
    }

    /**
     * Processes the response to {@link #fetch}. The response is ignored if the log has changed since the request.
     *
     * @return whether records were appended
     */
    boolean processResponse(FetchCall.Part request, FetchReply.Part response) {
        if (request.offset() != partition.log().endOffset() || needsEpochEndOffset) {
            return false;
        }
        if (response.error() == Errors.OFFSET_OUT_OF_RANGE) {
            handleOutOfRange(response.logStartOffset());
        } else if (response.error() != Errors.NONE) {
            handleError("Error for partition " + partition.id() + " at offset " + request.offset() + ": "
                    + response.error());
        } else if (response.diverging().isEmpty()) {
            return append(response);
        } else if (response.logStartOffset() > 0
                && response.diverging().get().endOffset() <= response.logStartOffset()) {
            // The logs diverge at or below the leader's log start offset, so no local record can be trusted.
            partition.truncateFullyAndStartAt(response.logStartOffset());
            context.onPartitionChange().accept(partition.id());
        } else if (context.has(Defect.KAFKA_14704)) {
            partition.raiseHighWatermark(response.highWatermark());
            postponedDivergence = response.diverging();
            pause();
            context.onPartitionChange().accept(partition.id());
        } else {
            truncateToLeader(response.diverging().get());
        }
        return false;
    }

    /** Restarts the log at the leader's start offset if that is ahead. Otherwise requests the epoch end to truncate. */
    private void handleOutOfRange(long leaderStart) {
        context.logger()
                .info(
                        "{} Current offset {} is out of range; the leader starts at {}",
                        partition,
                        partition.log().endOffset(),
                        leaderStart);
        if (leaderStart > partition.log().endOffset()) {
            partition.truncateFullyAndStartAt(leaderStart);
            context.onPartitionChange().accept(partition.id());
        } else if (partition.log().epochs().latest().isPresent()) {
            needsEpochEndOffset = true;
        } else {
            pause();
        }
    }

    private boolean append(FetchReply.Part response) {
        boolean records = response.records().sizeInBytes() > 0;
        try {
            if (records) {
                prepareAppend(response);
            }
        } catch (CorruptRecordException e) {
            handleError("Found invalid messages during fetch for partition " + partition.id() + " offset "
                    + partition.log().endOffset() + ": " + e.getMessage());
            return false;
        }
        long now = context.nowMs();
        if (records) {
            partition.log().appendAsFollower(response.records());
            context.throttles()
                    .follower()
                    .recordBytes(partition.id(), response.records().sizeInBytes(), now);
        }
        long before = partition.highWatermark();
        partition.raiseHighWatermark(response.highWatermark());
        partition.log().advanceStartOffset(response.logStartOffset(), partition.highWatermark());
        leaderHighWatermark = response.highWatermark();
        lastFetchHadRecords = records;
        if (partition.log().endOffset() >= leaderHighWatermark) {
            lastCaughtUpMs = now;
        }
        if (records || before != partition.highWatermark()) {
            context.onPartitionChange().accept(partition.id());
        }
        return records;
    }

    /** Throws unless the batches continue the log (with gaps only from compaction) and are not from a future epoch. */
    private void prepareAppend(FetchReply.Part response) {
        List<LogSlice.Span> batches = response.records().spans();
        ReplicaLog log = partition.log();
        if (!batches.isEmpty()
                && response.logStartOffset() == log.endOffset()
                && batches.get(0).baseOffset() < log.endOffset()) {
            // DeleteRecords moved the leader's log start into a batch, which is replicated in full (KAFKA-6975).
            partition.truncateFullyAndStartAt(batches.get(0).baseOffset());
        }
        long expected = log.endOffset();
        for (LogSlice.Span span : batches) {
            // Only committed records can have been removed by compaction.
            boolean follows = span.baseOffset() == expected
                    || (span.baseOffset() > expected && span.baseOffset() <= response.highWatermark());
            boolean tooNew = span.leaderEpoch() > epoch && context.behaviour().fencesFollowers();
            if (!follows || span.lastOffset() < span.baseOffset() || tooNew) {
                throw new CorruptRecordException(span + " does not continue the log: expected offset " + expected
                        + " and an epoch of at most " + epoch);
            }
            expected = span.lastOffset() + 1;
        }
    }
}
