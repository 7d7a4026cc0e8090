package io.sunder.histories.check.index;

import io.sunder.histories.check.position.PositionSteps;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.ReplicaLogs;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.function.IntFunction;

/** Adds leader epochs, end offsets, the logs of replicas and the start of a final read to the indexes. */
final class ReadIndexer implements PositionSteps {
    private final IntFunction<PartitionIndex> partitions;
    private final FinalReads finalReads;

    /** The invocations of the polls during which the nemesis has acted, by their completions. */
    private final Long2LongOpenHashMap spanningPolls = new Long2LongOpenHashMap(0);

    private long lastNemesisEvent = Records.NONE;
    private long okPolls;
    private boolean hasPolledRecords;

    ReadIndexer(IntFunction<PartitionIndex> partitions, FinalReads finalReads) {
        this.partitions = partitions;
        this.finalReads = finalReads;
    }

    void nemesis(Event event) {
        lastNemesisEvent = event.index();
    }

    boolean pollBeganAfter(long completionEvent, long nemesisEvent) {
        return spanningPolls.getOrDefault(completionEvent, completionEvent) > nemesisEvent;
    }

    void invokedSends(Event event) {
        for (int i = 0; i < event.sends(); i++) {
            finalReads.declared().use(event.sendPartition(i));
        }
    }

    void invokedEndOffsets(Event event, OpenOperation operation) {
        for (int i = 0; i < event.partitionCount(); i++) {
            operation.note(
                    event.partition(i),
                    Records.NONE,
                    partitions.apply(event.partition(i)).knownEndOffset());
        }
    }

    @Override
    public void polled(TrackedConsumer consumer, Event event, OpenOperation operation) {
        if (event.groups() > 0 || (event.type() == EventType.OK && event.kind() == OperationKind.POLL)) {
            okPolls++;
        }
        hasPolledRecords |= event.groups() > 0;
        if (event.groups() > 0 && operation.invokeIndex() < lastNemesisEvent) {
            spanningPolls.put(event.index(), operation.invokeIndex());
        }
        for (int group = 0; group < event.groups(); group++) {
            finalReads.declared().use(event.groupPartition(group));
        }
        for (int i = 0; i < event.leaderEpochs(); i++) {
            partitions
                    .apply(event.leaderEpochPartition(i))
                    .epochStarts()
                    .add(new PartitionIndex.EpochStart(
                            event.process(), event.index(), event.leaderEpoch(i), event.leaderEpochOffset(i)));
        }
    }

    @Override
    public void assigned(TrackedConsumer consumer, Event event) {
        if (consumer.seekEvent() == event.index()) {
            finalReads.onSeekToBeginning(consumer.process(), event.index(), consumer.highestOffsets());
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
            partitions.apply(partition).endOffsetsToUpdate().add(response, knownEndAtRequest(operation, partition));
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

    void replicaRead(Event event, OpenOperation operation) {
        ReplicaLogs logs = event.replicaLogs();
        if (event.type() != EventType.OK || logs.logs() == 0) {
            return;
        }
        if (logs.replica() < 0) {
            throw new MalformedEventException("a replica read lists logs but does not identify the replica");
        }
        for (int log = 0; log < logs.logs(); log++) {
            partitions.apply(logs.partition(log)).replicasToUpdate().read(event, log, operation.invokeIndex());
            partitions.apply(logs.partition(log)).sawEndOffset(logs.highWatermark(log));
        }
    }

    boolean hasPolledRecords() {
        return hasPolledRecords;
    }

    long okPolls() {
        return okPolls;
    }
}
