package io.sunder.histories.check.index;

import io.sunder.histories.check.position.ObservedGroup;
import io.sunder.histories.check.position.PositionSteps.SkippedRetry;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.Int2LongMap;
import it.unimi.dsi.fastutil.ints.Int2LongMaps;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The data that one pass over a history collects for one partition. */
public final class PartitionIndex {
    // A history can have very many partitions, so those without such evidence share instances that stay empty.
    private static final Gaps NO_GAPS = new Gaps();
    private static final ReplicaIndex NO_REPLICA_READS = new ReplicaIndex();
    private static final EndOffsets NO_END_OFFSETS = new EndOffsets();
    private static final SendAttributes NO_SEND_ATTRIBUTES = new SendAttributes();

    private final String name;
    private final Records records = new Records();
    private Gaps gaps = NO_GAPS;
    private final List<PollRegression> pollRegressions = new ArrayList<>();
    private final List<SkippedRetry> skippedRetries = new ArrayList<>(0);
    private final List<TruncatedRead> truncatedReads = new ArrayList<>(0);

    private ReplicaIndex replicas = NO_REPLICA_READS;
    private final SendWindows windows = new SendWindows();
    private final List<ReadDelay> readDelays = new ArrayList<>(0);
    private EndOffsets endOffsets = NO_END_OFFSETS;
    private final List<EpochStart> epochStarts = new ArrayList<>(0);
    private Int2LongMap knownEndAtUnacknowledgedSend = Int2LongMaps.EMPTY_MAP;
    private final List<ReaderSpan> readerSpans = new ArrayList<>(0);
    private final List<ReadTwice> readTwice = new ArrayList<>();
    private int latestSentRead = Records.NONE;
    private long latestSentReadEvent = Records.NONE;
    private final List<GroupProgress> groups = new ArrayList<>(0);
    private SendAttributes sendAttributes = NO_SEND_ATTRIBUTES;
    private long knownEndOffset;
    private long lastAcknowledgementEvent = Records.NONE;
    private boolean hasTransactions;
    private boolean sendsOutOfOrder;
    private boolean sendsSeveralAtOnce;
    private long highestUnassignedRead = -1;
    private long groupDeliveries;
    private long highestUnassignedReadEvent = Records.NONE;

    /** A reader's position moved backwards; {@code row} is the record read at {@code offset}. */
    public record PollRegression(
            long process,
            long previousOffset,
            long previousEvent,
            long offset,
            long event,
            int row,
            boolean withinPoll,
            boolean ofGroup) {}

    /**
     * A reader reported that the log was truncated at or below {@code lastOffset}, the last record that it had
     * received.
     *
     * @param divergentOffset the first offset that was removed, or {@link Event#UNKNOWN_OFFSET}
     * @param inherited whether another member of its group had read the record
     */
    public record TruncatedRead(
            long process, long lastOffset, long lastEvent, long divergentOffset, long event, boolean inherited) {}

    /** A reader received a record twice within one assignment, in a history without offsets. */
    public record ReadTwice(long process, int row, long event, boolean ofGroup) {}

    /** The first record of a leader epoch that a reader received. */
    public record EpochStart(long process, long event, int epoch, long offset) {}

    /**
     * The records that a reader received from one position on. It received all offsets in between, except for its gaps.
     *
     * @param seekEvent index of its seek to the beginning, or {@link Records#NONE} if it started elsewhere
     * @param fetchedAfterEvent index of an event that preceded all its fetches, or {@link Records#NONE}
     * @param firstPollEvent index of the poll that returned {@code firstOffset}
     * @param continuedPolls the number of polls that had to continue after the previous one; 0 for a group member
     */
    public record ReaderSpan(
            long process,
            long seekEvent,
            long fetchedAfterEvent,
            long firstPollEvent,
            long firstOffset,
            LongSupplier lastPollEvent,
            LongSupplier highestOffset,
            LongSupplier continuedPolls) {}

    public PartitionIndex(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    public Records records() {
        return records;
    }

    public Gaps gaps() {
        return gaps;
    }

    Gaps gapsToUpdate() {
        gaps = gaps == NO_GAPS ? new Gaps() : gaps;
        return gaps;
    }

    public List<PollRegression> pollRegressions() {
        return pollRegressions;
    }

    public List<SkippedRetry> skippedRetries() {
        return skippedRetries;
    }

    public List<TruncatedRead> truncatedReads() {
        return truncatedReads;
    }

    /** Returns the data from direct reads of the replicas. */
    public ReplicaIndex replicas() {
        return replicas;
    }

    ReplicaIndex replicasToUpdate() {
        replicas = replicas == NO_REPLICA_READS ? new ReplicaIndex() : replicas;
        return replicas;
    }

    public SendWindows windows() {
        return windows;
    }

    List<ReadDelay> readDelays() {
        return readDelays;
    }

    public EndOffsets endOffsets() {
        return endOffsets;
    }

    EndOffsets endOffsetsToUpdate() {
        endOffsets = endOffsets == NO_END_OFFSETS ? new EndOffsets() : endOffsets;
        return endOffsets;
    }

    /** Returns the leader epochs that readers recorded, in event order. */
    public List<EpochStart> epochStarts() {
        return epochStarts;
    }

    /** Returns whether any transaction sent to this partition. Its markers and aborted records are invisible. */
    public boolean hasTransactions() {
        return hasTransactions;
    }

    /** Returns what the readers received, in the order of their first records. */
    public List<ReaderSpan> readerSpans() {
        return readerSpans;
    }

    /** Returns the progress of each group in this partition. */
    public List<GroupProgress> groups() {
        return groups;
    }

    /** Returns a group's progress in this partition, if any. */
    public Optional<GroupProgress> progress(ObservedGroup group) {
        for (GroupProgress progress : groups) {
            if (progress.group().equals(group)) {
                return Optional.of(progress);
            }
        }
        return Optional.empty();
    }

    /** Returns a group's progress in this partition, and adds it if it is new. */
    GroupProgress addProgress(ObservedGroup group) {
        return progress(group).orElseGet(() -> {
            groups.add(new GroupProgress(group));
            return groups.get(groups.size() - 1);
        });
    }

    /** Returns the producers and record keys of the sends. */
    public SendAttributes sendAttributes() {
        return sendAttributes;
    }

    /** Returns the end of all offsets that events have shown so far: acknowledged, read, or below an end offset. */
    public long knownEndOffset() {
        return knownEndOffset;
    }

    /** Records that an event showed the offsets below {@code endOffset}. */
    public void sawEndOffset(long endOffset) {
        knownEndOffset = Math.max(knownEndOffset, endOffset);
    }

    /**
     * Records the invocation of the event's i-th send. Returns its row, or {@link Records#NONE} if the value was sent
     * before.
     *
     * @param transaction the transaction's id in {@link Transactions}, or {@link Records#NONE}
     * @param assumedAcks a weaker acks setting in the event is ignored
     * @param idempotenceAssumed whether to ignore the idempotence setting in the event
     */
    int invoked(Event event, int i, int transaction, Acks assumedAcks, boolean idempotenceAssumed) {
        boolean txn = transaction != Records.NONE;
        int row = records.invoked(event.sendValue(i), event.process(), event.index(), txn);
        if (row == Records.NONE) {
            return row;
        }
        if (txn) {
            records.setOperation(row, transaction);
            hasTransactions = true;
        }
        if (event.hasSendDetails()) {
            sendAttributes = sendAttributes == NO_SEND_ATTRIBUTES ? new SendAttributes() : sendAttributes;
            sendAttributes.sent(row, event, i);
        }
        event.acks().filter(acks -> acks.compareTo(assumedAcks) >= 0).ifPresent(acks -> records.setAcks(row, acks));
        if (event.kind() == OperationKind.TXN) {
            records.setIdempotent(row, true); // transactions require idempotence
        } else if (!idempotenceAssumed && event.idempotence().isPresent()) {
            records.setIdempotent(row, event.idempotence().get());
        }
        sendsSeveralAtOnce |= row > 0 && records.invoked(row - 1) == event.index();
        windows.attempt(event.time());
        return row;
    }

    /**
     * Records the acknowledgement of a send.
     *
     * @param offset the offset, or {@link Event#UNKNOWN_OFFSET}, in which case a read may supply it
     * @param knownEndBefore the {@link #knownEndOffset} when the send was invoked
     */
    void acknowledged(int row, long offset, long knownEndBefore, Event event) {
        records.completed(row, EventType.OK, offset, event.index());
        windows.acknowledged(event.time());
        lastAcknowledgementEvent = event.index();
        sawEndOffset(offset + 1);
        if (offset == Event.UNKNOWN_OFFSET) {
            endOffsetsToUpdate().acknowledgedWithoutOffset();
        }
        sendsOutOfOrder |= offset == Event.UNKNOWN_OFFSET || offset < knownEndBefore;
    }

    /** Returns the index of the last event that acknowledged a send, or {@link Records#NONE}. */
    public long lastAcknowledgementEvent() {
        return lastAcknowledgementEvent;
    }

    /**
     * Remembers the {@link #knownEndOffset} at the invocation of a send that was not acknowledged, in case it is read.
     */
    void mayBeWritten(int row, long knownEndBefore) {
        if (knownEndAtUnacknowledgedSend.isEmpty()) {
            knownEndAtUnacknowledgedSend = new Int2LongOpenHashMap();
        }
        knownEndAtUnacknowledgedSend.put(row, knownEndBefore);
    }

    /** Records a send that failed or has an unknown outcome. */
    void notAcknowledged(int row, Event event) {
        records.completed(row, event.type(), Event.UNKNOWN_OFFSET, event.index());
        windows.failed(event.time());
    }

    /** Returns whether any record may have a smaller offset than one that was shown before its send was invoked. */
    public boolean sendsOutOfOrder() {
        return sendsOutOfOrder
                || !records.secondOffsets().isEmpty()
                || knownEndAtUnacknowledgedSend.int2LongEntrySet().stream()
                        .anyMatch(send -> records.wasRead(send.getIntKey())
                                && records.offset(send.getIntKey()) < send.getLongValue());
    }

    /** Returns whether any operation sent several records to this partition. */
    public boolean sendsSeveralAtOnce() {
        return sendsSeveralAtOnce;
    }

    public List<ReadTwice> readTwice() {
        return readTwice;
    }

    /** Records a read without an offset, by a reader that started at the beginning. */
    void readWithoutOffset(int row, long event) {
        if (latestSentRead == Records.NONE || records.invoked(row) > records.invoked(latestSentRead)) {
            latestSentRead = row;
            latestSentReadEvent = event;
        }
    }

    /**
     * Returns the most recently sent record among those read without offsets, or {@link Records#NONE}. Its reader has
     * passed all records that were acknowledged before it was sent.
     */
    public int latestSentRead() {
        return latestSentRead;
    }

    /** Returns the index of the event that read {@link #latestSentRead}. */
    public long latestSentReadEvent() {
        return latestSentReadEvent;
    }

    void deliveredToGroup(int count) {
        groupDeliveries += count;
    }

    /** Returns the number of records that polls returned to members of groups, including redeliveries. */
    public long groupDeliveries() {
        return groupDeliveries;
    }

    /** Records a read by a reader that has no recorded assignment. */
    void readUnassigned(long offset, long event) {
        if (offset > highestUnassignedRead) {
            highestUnassignedRead = offset;
            highestUnassignedReadEvent = event;
        }
    }

    /**
     * Returns the highest offset read by readers without a recorded assignment, or -1. The history does not show where
     * they started; the strictest contract assumes the beginning.
     */
    public long highestUnassignedRead() {
        return highestUnassignedRead;
    }

    /** Returns the index of the event that read {@link #highestUnassignedRead}. */
    public long highestUnassignedReadEvent() {
        return highestUnassignedReadEvent;
    }

    /** Optional attributes of each send: its producer, its record key, and whether it is a tombstone. */
    public static final class SendAttributes {
        private final SparseColumn producers = new SparseColumn();
        private final SparseColumn recordKeys = new SparseColumn();
        private final BitSet tombstones = new BitSet(0);

        /** Stores the attributes of the event's i-th send. */
        void sent(int row, Event event, int i) {
            if (event.producer() != Event.UNKNOWN_PRODUCER) {
                producers.set(row, event.producer());
            }
            if (event.recordKey(i) != Event.NO_RECORD_KEY) {
                recordKeys.set(row, event.recordKey(i));
                tombstones.set(row, event.isTombstone(i));
            }
        }

        /** Returns whether any record has a producer id. */
        public boolean hasProducers() {
            return !producers.isEmpty();
        }

        /** Returns whether any record has a record key. */
        public boolean hasRecordKeys() {
            return !recordKeys.isEmpty();
        }

        /** Returns the producer of a record, or {@link Event#UNKNOWN_PRODUCER}. */
        public long producer(int row) {
            return producers.get(row, Event.UNKNOWN_PRODUCER);
        }

        /** Returns whether a send was marked as a tombstone. */
        public boolean isTombstone(int row) {
            return tombstones.get(row);
        }

        /** Returns the value id of a record's key, or {@link Event#NO_RECORD_KEY}. */
        public long recordKey(int row) {
            return recordKeys.get(row, Event.NO_RECORD_KEY);
        }
    }
}
