package io.sunder.histories.check.index;

import io.sunder.histories.check.position.ObservedGroup;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The progress of one group in one partition: received offsets, position changes, commits and transactional
 * consumption.
 */
public final class GroupProgress {
    private final ObservedGroup group;
    private final OffsetRanges received = new OffsetRanges();
    private final MemberPolls polls = new MemberPolls();
    private final Commits commits = new Commits(polls);
    private final List<Move> moves = new ArrayList<>();
    private final List<CommitAhead> commitsAhead = new ArrayList<>();
    private final List<LowFetch> lowFetches = new ArrayList<>(0);
    private final List<HighFetch> highFetches = new ArrayList<>(0);
    private final List<Consumption> consumptions = new ArrayList<>();
    private final List<PlainCommits> plainCommits = new ArrayList<>(0);
    /** For a share group, the index of the event that acknowledged each offset. */
    private final Long2LongOpenHashMap acknowledged = new Long2LongOpenHashMap(0);

    private final List<RedeliveryAfterAck> redeliveriesAfterAck = new ArrayList<>(0);
    private long continuedPolls;
    private long firstPositionEvent = Long.MAX_VALUE;
    private long lastPollEvent = Records.NONE;
    private long deliveriesAfterAck;
    private long comparedCommits;

    /**
     * A position change that may be an anomaly.
     *
     * @param from the previous position, or {@link Records#NONE} if the group had just assigned the partition
     * @param fromEvent index of the event that revealed the previous position, or {@link Records#NONE}
     * @param to the offset at which the member continued
     * @param event index of the event that reveals the change
     * @param movable whether a rebalance may have occurred between the two events
     * @param again whether the member had already read the record
     * @param offsetFetchAfter index of the event after which the member fetched the committed offset
     * @param committed the offset that the group had certainly committed by then
     * @param highestCommit the highest offset that the group may have committed; without any, 0 if the member must then
     *     start at the beginning, and otherwise {@link Records#NONE}
     */
    public record Move(
            long process,
            long from,
            long fromEvent,
            long to,
            long event,
            boolean movable,
            boolean again,
            long offsetFetchAfter,
            Optional<Commits.Floor> committed,
            long highestCommit) {
        /** Returns whether the previous position is known. */
        public boolean hasPreviousPosition() {
            return from != Records.NONE;
        }
    }

    /** A committed offset that the coordinator returned, or -1 for none, although more had been committed. */
    public record LowFetch(long offset, long requestEvent, long event, Commits.Floor committed) {}

    /**
     * A committed offset that the coordinator returned, although no recorded commit was beyond {@code from}.
     *
     * @param receivedEnd with auto-commit, the offset from which no poll had returned a record yet; otherwise
     *     {@link Long#MAX_VALUE}. A client library commits only what earlier polls have returned.
     */
    public record HighFetch(long from, long offset, long receivedEnd, long event) {}

    /** A commit of an offset beyond the records that the group had received. */
    public record CommitAhead(long process, long from, long committed, long event) {}

    /**
     * The offsets that a transaction consumed, from {@code from} (inclusive) to {@code to} (exclusive).
     *
     * @param transaction the transaction's id in {@link Transactions}
     * @param declared true if the transaction declared the range, false if it is inferred from its polls
     */
    public record Consumption(long from, long to, int transaction, boolean declared) {}

    /**
     * The commits outside transactions that completed between two consumptions, and may have taken effect.
     *
     * @param consumptionsBefore the number of consumptions before them
     */
    private record PlainCommits(
            int consumptionsBefore, long minOffset, long maxOffset, long firstEvent, long lastEvent) {
        PlainCommits and(PlainCommits later) {
            return new PlainCommits(
                    consumptionsBefore,
                    Math.min(minOffset, later.minOffset),
                    Math.max(maxOffset, later.maxOffset),
                    Math.min(firstEvent, later.firstEvent),
                    later.lastEvent);
        }
    }

    /**
     * A record that a share group delivered again after a member had acknowledged it.
     *
     * @param fetchedAfter index of an event that preceded the fetch of the record
     */
    public record RedeliveryAfterAck(long process, long offset, long acknowledged, long fetchedAfter, long event) {}

    GroupProgress(ObservedGroup group) {
        this.group = group;
        acknowledged.defaultReturnValue(Records.NONE);
    }

    public ObservedGroup group() {
        return group;
    }

    /** Returns the offsets that any member received. */
    public OffsetRanges received() {
        return received;
    }

    public MemberPolls polls() {
        return polls;
    }

    public Commits commits() {
        return commits;
    }

    void countContinuedPoll(long positionEvent, long pollEvent) {
        firstPositionEvent = Math.min(firstPositionEvent, positionEvent);
        lastPollEvent = pollEvent;
        continuedPolls++;
    }

    /**
     * Returns the number of polls that had to continue at their member's position, since no rebalance can have moved
     * it.
     */
    public long continuedPolls() {
        return continuedPolls;
    }

    /** Returns the first event that showed a position at which one of the {@link #continuedPolls} had to continue. */
    public long firstPositionEvent() {
        return firstPositionEvent;
    }

    /** Returns the event of the last of the {@link #continuedPolls}. */
    public long lastPollEvent() {
        return lastPollEvent;
    }

    /** Returns the number of a share group's deliveries that were compared with its acknowledgements. */
    public long deliveriesAfterAck() {
        return deliveriesAfterAck;
    }

    void countComparedCommit() {
        comparedCommits++;
    }

    /**
     * Returns how often a member's start, or an offset from the coordinator, was compared with what the group had done.
     */
    public long comparedCommits() {
        return comparedCommits;
    }

    public List<Move> moves() {
        return moves;
    }

    public List<LowFetch> lowFetches() {
        return lowFetches;
    }

    public List<HighFetch> highFetches() {
        return highFetches;
    }

    public List<CommitAhead> commitsAhead() {
        return commitsAhead;
    }

    /** Returns the consumed ranges, in the order in which the transactions completed. */
    public List<Consumption> consumptions() {
        return consumptions;
    }

    void acknowledged(long offset, long event) {
        acknowledged.putIfAbsent(offset, event);
    }

    /** Records that a poll of a share group member returned a record. */
    void delivered(long process, long offset, long fetchedAfter, long invoked, long event) {
        deliveriesAfterAck += acknowledged.isEmpty() ? 0 : 1;
        long before = acknowledged.isEmpty() ? Records.NONE : acknowledged.get(offset);
        if (before != Records.NONE && before < invoked) {
            redeliveriesAfterAck.add(new RedeliveryAfterAck(process, offset, before, fetchedAfter, event));
        }
    }

    /** Records that a member received the event's records from {@code first} (inclusive) to {@code end} (exclusive). */
    void received(Event event, int first, int end) {
        if (first < end) {
            polls.polled(event.process(), event.recordOffset(first), event.index());
        }
        int from = first;
        for (int i = first; i < end; i++) {
            if (i + 1 == end || event.recordOffset(i + 1) != event.recordOffset(i) + 1) {
                received.add(event.recordOffset(from), event.recordOffset(i) + 1);

                from = i + 1;
            }
        }
    }

    public List<RedeliveryAfterAck> redeliveriesAfterAck() {
        return redeliveriesAfterAck;
    }

    /** Records a commit outside a transaction that has not failed. */
    void committedOutsideTransaction(long offset, long invokedEvent, long completedEvent) {
        PlainCommits commit = new PlainCommits(consumptions.size(), offset, offset, invokedEvent, completedEvent);
        int last = plainCommits.size() - 1;
        if (last >= 0 && plainCommits.get(last).consumptionsBefore == consumptions.size()) {
            plainCommits.set(last, plainCommits.get(last).and(commit));
        } else {
            plainCommits.add(commit);
        }
    }

    /**
     * Returns the highest offset that may have been committed outside a transaction before an event, or
     * {@link Records#NONE}. Such a commit may be a deliberate skip.
     */
    public long maxNonTransactionalCommit(long untilEvent) {
        LongStream completed = plainCommits.stream()
                .filter(plain -> plain.firstEvent < untilEvent)
                .mapToLong(PlainCommits::maxOffset);
        return LongStream.concat(completed, commits.openBefore(untilEvent)).reduce(Records.NONE, Math::max);
    }

    /**
     * Returns the lowest offset that may have been committed outside a transaction between two events, or
     * {@link Long#MAX_VALUE}. Such a commit may be a deliberate rewind.
     */
    public long minNonTransactionalCommit(long afterEvent, long untilEvent) {
        LongStream completed = plainCommits.stream()
                .filter(plain -> plain.lastEvent > afterEvent && plain.firstEvent < untilEvent)
                .mapToLong(PlainCommits::minOffset);
        return LongStream.concat(completed, commits.openBefore(untilEvent)).reduce(Long.MAX_VALUE, Math::min);
    }
}
