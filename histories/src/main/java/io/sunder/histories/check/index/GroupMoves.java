package io.sunder.histories.check.index;

import io.sunder.histories.check.index.GroupProgress.Move;
import io.sunder.histories.check.position.ConsumerPosition;
import io.sunder.histories.check.position.PositionSteps;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** Compares the steps of members with what their group has received and committed, and stores the unexpected ones. */
final class GroupMoves implements PositionSteps {
    /**
     * Minimum record lock duration that brokers allow. After this time, a share group member may return a record that
     * it fetched earlier and that has since been delivered to another member.
     */
    private static final long MIN_RECORD_LOCK_NANOS = 15_000_000_000L;

    private final IntFunction<PartitionIndex> partitions;
    private final Map<ConsumerPosition, SharePoll> sharePolls = new HashMap<>();
    private boolean resetsToEarliest;

    /** The last poll that returned records to a share group member, and an event that preceded their fetch. */
    private record SharePoll(long invokeEvent, long fetchedAfter, long nanos) {}

    GroupMoves(IntFunction<PartitionIndex> partitions) {
        this.partitions = partitions;
    }

    /** Sets whether a member starts at the log start offset if its group has no committed offset. */
    void setResetsToEarliest(boolean value) {
        resetsToEarliest = value;
    }

    private GroupProgress progress(TrackedConsumer member, ConsumerPosition at) {
        return partitions.apply(at.partition()).addProgress(member.group().orElseThrow());
    }

    @Override
    public void continued(TrackedConsumer member, ConsumerPosition at, long offset, boolean movable, Event event) {
        GroupProgress progress = progress(member, at);
        boolean byRebalance = event.kind() == OperationKind.REBALANCE;
        boolean restored = offset != at.next() && mayHaveRestored(member, at, at.next(), offset);
        boolean again = !byRebalance && !restored && at.hasPassed(offset);
        if (offset != at.next() || again) {
            moved(member, at, restored ? Records.NONE : at.next(), offset, event.index(), movable, again);
        }
        if (at.next() > 0 && !restored && (progress.group().rebalancesRecorded() || !movable)) {
            progress.countContinuedPoll(at.event(), event.index());
        }
        // The start is a committed offset if one exists, and the rebalance has fenced all earlier commits.
        if (byRebalance
                && progress.group().autoCommits()
                && progress.commits().floorSince(at.offsetFetchAfter()).isPresent()) {
            progress.commits().startedAt(member.process(), offset, event.enclosingInvokeIndex(), event.index());
        }
    }

    /** Returns whether a step is a member's return to the committed offset after an abort. */
    private boolean mayHaveRestored(TrackedConsumer member, ConsumerPosition at, long from, long to) {
        return member.mayHaveRestored(at)
                && (to < from || progress(member, at).commits().highest() > from);
    }

    /** Stores the skip for any consumer, unless it is a member that its group may have moved. */
    @Override
    public void skippedRetry(
            TrackedConsumer consumer, ConsumerPosition at, SkippedRetry skip, boolean movable, Event poll) {
        boolean byGroup = consumer.group()
                .filter(group -> (movable && !group.rebalancesRecorded())
                        || mayHaveRestored(consumer, at, skip.from(), skip.offset()))
                .isPresent();
        if (!byGroup) {
            partitions.apply(at.partition()).skippedRetries().add(skip);
        } else if (skip.offset() == skip.to()) {
            moved(consumer, at, Records.NONE, skip.offset(), skip.event(), false, false);
        }
    }

    /** Stores a change of position if it may be an anomaly; see {@link Move} for the parameters. */
    private void moved(
            TrackedConsumer member,
            ConsumerPosition at,
            long from,
            long to,
            long event,
            boolean mayRebalance,
            boolean again) {
        GroupProgress progress = progress(member, at);
        boolean hasPosition = from != Records.NONE;
        boolean movable = hasPosition && mayRebalance;
        Optional<Commits.Floor> committed = member.seekEvent() != Records.NONE && !hasPosition
                ? Optional.empty()
                : progress.commits().floorSince(at.offsetFetchAfter());
        if (!hasPosition && committed.isPresent()) {
            progress.countComparedCommit();
        }
        boolean bounded = committed.isPresent() || (resetsToEarliest && !hasPosition);
        long highest = bounded ? Math.max(0, progress.commits().highest()) : Records.NONE;
        boolean below = committed.isPresent() && to < committed.get().offset();
        boolean beyond = bounded && to > highest && !progress.received().covers(highest, to);
        boolean skipped = hasPosition
                && to > from
                && (progress.group().rebalancesRecorded()
                        || !progress.received().covers(from, to));
        if (again || to < from || below || beyond || skipped || (hasPosition && !movable)) {
            progress.moves()
                    .add(new Move(
                            member.process(),
                            from,
                            at.event(),
                            to,
                            event,
                            movable,
                            again,
                            at.offsetFetchAfter(),
                            committed,
                            highest));
        }
    }

    @Override
    public void received(TrackedConsumer consumer, ConsumerPosition at, Event poll, int group, long invokeEvent) {
        if (consumer.group().isEmpty() || poll.groupLowestOffset(group) == Event.UNKNOWN_OFFSET) {
            return;
        }
        GroupProgress progress = progress(consumer, at);
        if (consumer.inShareGroup()) {
            SharePoll last = sharePolls.getOrDefault(at, new SharePoll(0, at.offsetFetchAfter(), poll.time()));
            // A poll that continues forwards may return the rest of an earlier response.
            long fetchedAfter = poll.groupLowestOffset(group) < at.next() ? last.invokeEvent : last.fetchedAfter;
            sharePolls.put(at, new SharePoll(invokeEvent, fetchedAfter, poll.time()));
            boolean locked = poll.time() - last.nanos < MIN_RECORD_LOCK_NANOS;
            for (int i = poll.groupStart(group); locked && i < poll.groupEnd(group); i++) {
                progress.delivered(consumer.process(), poll.recordOffset(i), fetchedAfter, invokeEvent, poll.index());
            }
        }
        progress.received(poll, poll.groupStart(group), poll.groupEnd(group));
    }
}
