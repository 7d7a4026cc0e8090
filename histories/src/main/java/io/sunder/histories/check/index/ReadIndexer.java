package io.sunder.histories.check.index;

import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.ReplicaLogs;
import io.sunder.histories.history.read.TruncatedPosition;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.List;
import java.util.function.IntFunction;

/** Adds what clients read to the indexes of the partitions: polled records, end offsets and the logs of replicas. */
final class ReadIndexer {
    private final IntFunction<PartitionIndex> partitions;
    private final PartitionIds partitionIds;
    private final Transactions transactions;
    private final Groups groups;
    private final FinalReads finalReads;
    private final ReadDelays delays;
    private final Long2ObjectOpenHashMap<Reader> readers = new Long2ObjectOpenHashMap<>();
    private boolean inGroups;
    private long okPolls;
    private boolean hasPolledRecords;

    ReadIndexer(
            IntFunction<PartitionIndex> partitions,
            PartitionIds partitionIds,
            Transactions transactions,
            Groups groups,
            FinalReads finalReads,
            ReadDelays delays) {
        this.partitions = partitions;
        this.partitionIds = partitionIds;
        this.transactions = transactions;
        this.groups = groups;
        this.finalReads = finalReads;
        this.delays = delays;
    }

    void header(HistoryHeader header) {
        inGroups = header.judgedBy().assignment() != Assignment.ASSIGN;
    }

    void invokedEndOffsets(Event event, OpenOperation operation) {
        for (int i = 0; i < event.partitionCount(); i++) {
            operation.note(
                    event.partition(i),
                    Records.NONE,
                    partitions.apply(event.partition(i)).knownEndOffset());
        }
    }

    /** Indexes the records that a poll returned. They count as read even if the reader's own transaction aborts. */
    void completedPolls(Event event, OpenOperation operation, int transaction) {
        if ((groups.any() || event.ranges() > 0) && operation.polls()) {
            groups.polled(event, operation, transaction);
        }
        groups.consumed(event, operation, transaction);
        if (!event.truncated().isEmpty()) {
            indexTruncations(event);
        }
        boolean ok = event.type() == EventType.OK;
        if (event.groups() > 0) {
            okPolls++;
            hasPolledRecords = true;
            indexPolledRecords(event, delays.consumer(event.process()), ok ? transaction : Records.NONE, ok);
            indexEpochStarts(event);
        } else if (ok && event.kind() == OperationKind.POLL) {
            okPolls++;
            reader(event.process()).onEmptyPoll(event.index());
        } else if (!ok && operation.polls() && mayHaveMoved(event, operation)) {
            Reader reader = readers.get(event.process());
            if (reader != null) {
                reader.onUnknownPosition(event.index());
            }
        }
        if (operation.polls()) {
            delays.consumer(event.process()).polled(event.index(), event.time());
        }
    }

    private void indexPolledRecords(Event event, ReadDelays.Consumer consumer, int transaction, boolean kept) {
        Reader reader = groups.shares(event.process()) ? null : reader(event.process());
        for (int group = 0; group < event.groups(); group++) {
            int partition = event.groupPartition(group);
            PartitionIndex index = partitions.apply(partition);
            ReadDelay delay = consumer.delay(event, group);
            if (reader == null) {
                readInAnyOrder(index, event, group, delay);
            } else {
                reader.polled(index, partition, event, group, transactions, transaction, kept, delay);
            }
            delay.polled(event, event.groupLastOffset(group), delays.pauses());
        }
    }

    private void indexTruncations(Event event) {
        for (TruncatedPosition reported : event.truncated()) {
            int partition = partitionIds.id(reported.partition());
            if (reader(event.process()).onTruncation(partitions.apply(partition), partition, reported, event.index())) {
                groups.truncated(event.process(), partition);
            }
        }
    }

    private void indexEpochStarts(Event event) {
        for (int i = 0; i < event.leaderEpochs(); i++) {
            partitions
                    .apply(event.leaderEpochPartition(i))
                    .epochStarts()
                    .add(new PartitionIndex.EpochStart(
                            event.process(), event.index(), event.leaderEpoch(i), event.leaderEpochOffset(i)));
        }
    }

    /** Indexes the records of a share group member, without order or gap tracking. */
    private static void readInAnyOrder(PartitionIndex index, Event event, int group, ReadDelay delay) {
        Records records = index.records();
        for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
            if (event.recordOffset(i) == Event.UNKNOWN_OFFSET) {
                delay.received(records.readWithoutOffset(event.recordValue(i), event.index()));
            } else {
                delay.received(records.read(event.recordOffset(i), event.recordValue(i), event.index(), 0));
                index.sawEndOffset(event.recordOffset(i) + 1);
            }
        }
    }

    /**
     * Returns whether an unsuccessful operation may have moved the reader. A failed poll reads nothing, but an aborted
     * transaction that does not list its polls may have read records.
     */
    private static boolean mayHaveMoved(Event event, OpenOperation operation) {
        return event.type() == EventType.INFO || (operation.kind() == OperationKind.TXN && !event.hasPollResults());
    }

    void assigned(Event event, OpenOperation operation) {
        groups.assigned(event, operation);
        Reader reader = reader(event.process());
        if (event.type() == EventType.FAIL) {
            return;
        }
        if (event.type() == EventType.INFO) {
            reader.onUnknownPosition(event.index());
            return;
        }
        delays.assigned(event);
        reader.assigned(event, operation.kind() == OperationKind.SUBSCRIBE);
        if (event.seekToBeginning()) {
            finalReads.onSeekToBeginning(event.process(), event.index(), reader.highestOffset());
        }
    }

    void completedEndOffsets(Event event, OpenOperation operation) {
        if (event.type() != EventType.OK) {
            return;
        }
        for (int i = 0; i < event.partitionCount(); i++) {
            int partition = event.partition(i);
            if (event.endOffset(i) == Event.UNKNOWN_OFFSET) {
                throw new MalformedEventException(
                        "the end offsets in a response must be a map from partition to offset");
            }
            EndOffsets.Response response = new EndOffsets.Response(
                    event.process(),
                    operation.invokeIndex(),
                    event.index(),
                    event.endOffset(i),
                    leaderEpoch(event, partition));
            partitions.apply(partition).endOffsets().add(response, knownEndAtRequest(operation, partition));
            partitions.apply(partition).sawEndOffset(response.endOffset());
            finalReads.onEndOffset(
                    event.process(), partition, event.endOffset(i), operation.invokeIndex(), event.index());
        }
    }

    private static int leaderEpoch(Event response, int partition) {
        for (int i = 0; i < response.leaderEpochs(); i++) {
            if (response.leaderEpochPartition(i) == partition) {
                return response.leaderEpoch(i);
            }
        }
        return EndOffsets.UNKNOWN_EPOCH;
    }

    private static long knownEndAtRequest(OpenOperation request, int partition) {
        for (int note = 0; note < request.notes(); note++) {
            if (request.partition(note) == partition) {
                return request.mark(note);
            }
        }
        return 0;
    }

    void readComplete(Event event, OpenOperation operation) {
        for (int i = 0; event.type() == EventType.OK && i < event.partitionCount(); i++) {
            partitions
                    .apply(event.partition(i))
                    .completeRead(new PartitionIndex.CompleteRead(operation.invokeIndex(), event.index()));
        }
    }

    void replicaRead(Event event, OpenOperation operation) {
        ReplicaLogs logs = event.replicaLogs();
        if (event.type() != EventType.OK || logs.logs() == 0) {
            return;
        }
        if (logs.replica() < 0) {
            throw new MalformedEventException("a replica read lists logs but does not identify the replica");
        }
        for (int log = 0; log < logs.logs(); log++) {
            partitions.apply(logs.partition(log)).replicas().read(event, log, operation.invokeIndex());
            partitions.apply(logs.partition(log)).sawEndOffset(logs.highWatermark(log));
        }
    }

    private Reader reader(long process) {
        Reader reader = readers.get(process);
        if (reader == null) {
            reader = new Reader(process, inGroups);
            readers.put(process, reader);
        }
        return reader;
    }

    List<FinalReads.Reread> rereads() {
        return readers.values().stream()
                .flatMap(reader -> reader.reread().stream())
                .toList();
    }

    boolean hasPolledRecords() {
        return hasPolledRecords;
    }

    long fetchedAfterEvent(long process, long pollEvent) {
        Reader reader = readers.get(process);
        return reader == null ? Records.NONE : reader.fetchedAfterEvent(pollEvent);
    }

    long okPolls() {
        return okPolls;
    }
}
