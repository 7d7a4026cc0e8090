package io.sunder.histories.check.index;

import io.sunder.histories.history.ClientTrait;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.ValueIds;
import java.util.function.IntFunction;

/** Adds the records of sends and transactions to the indexes of their partitions. */
final class SendIndexer {
    private final IntFunction<PartitionIndex> partitions;
    private final PartitionIds partitionIds;
    private final ValueIds values;
    private final Transactions transactions;
    private Acks assumedAcks = Acks.NONE;
    private boolean idempotenceAssumed;
    private boolean transactionalBatches;
    private boolean any;
    private long acknowledged;

    SendIndexer(
            IntFunction<PartitionIndex> partitions,
            PartitionIds partitionIds,
            ValueIds values,
            Transactions transactions) {
        this.partitions = partitions;
        this.partitionIds = partitionIds;
        this.values = values;
        this.transactions = transactions;
    }

    /** A setting that the header assumes replaces a weaker setting in an event, but not a stronger one. */
    void header(HistoryHeader header) {
        assumedAcks =
                header.requirements().hasSetting("acks") ? header.judgedBy().acks() : Acks.NONE;
        idempotenceAssumed = header.requirements().hasSetting("idempotence")
                && header.judgedBy().idempotence();
        // A producer that is not idempotent cannot use transactions.
        transactionalBatches = header.judgedBy().has(ClientTrait.TRANSACTIONAL_BATCHES)
                && header.judgedBy().idempotence();
    }

    void invoked(Event event, OpenOperation operation) {
        boolean txn = event.kind() == OperationKind.TXN || (transactionalBatches && event.sends() > 1);
        int transaction = txn ? transactions.invoked(event.process(), event.index()) : Records.NONE;
        for (int i = 0; i < event.sends(); i++) {
            invoked(event, i, transaction, operation);
        }
    }

    private void invoked(Event event, int i, int transaction, OpenOperation operation) {
        any = true;
        PartitionIndex partition = partitions.apply(event.sendPartition(i));
        if (event.sendValue(i) == Event.OMITTED) {
            operation.note(event.sendPartition(i), Records.NONE, Records.NONE);
            return;
        }
        int row = partition.invoked(event, i, transaction, assumedAcks, idempotenceAssumed);
        if (row == Records.NONE) {
            throw new MalformedEventException("value " + values.text(event.sendValue(i)) + " was sent to "
                    + partition.name() + " before; values must be unique per partition");
        }
        operation.note(event.sendPartition(i), row, partition.knownEndOffset());
    }

    void completed(Event event, OpenOperation operation) {
        if (event.type() == EventType.OK && event.sends() > operation.notes()) {
            throw new MalformedEventException("the completion lists a send that no send or txn has invoked");
        }
        acknowledged += event.type() == EventType.OK ? operation.notes() : 0;
        for (int note = 0; note < operation.notes(); note++) {
            PartitionIndex partition = partitions.apply(operation.partition(note));
            int row = operation.row(note);
            if (row == Records.NONE) {
                continue; // another pass checks this partition
            }
            if (event.type() == EventType.OK) {
                long offset = offsetOf(event, note, partition.records().value(row), operation.partition(note));
                partition.acknowledged(row, offset, operation.mark(note), event);
            } else {
                partition.notAcknowledged(row, event);
                partition.mayBeWritten(row, operation.mark(note));
                claimed(partition.records(), row, event, note, operation);
            }
        }
    }

    /** Stores the offset that an aborted transaction, or an operation with an unknown outcome, reports for a record. */
    private static void claimed(Records records, int row, Event event, int note, OpenOperation operation) {
        boolean hasOffset = (records.inTransaction(row) || event.type() == EventType.INFO)
                && note < event.sends()
                && event.sendOffset(note) != Event.UNKNOWN_OFFSET
                && event.sendPartition(note) == operation.partition(note)
                && event.sendValue(note) == records.value(row);
        if (hasOffset) {
            records.claim(row, event.sendOffset(note));
        }
    }

    /**
     * Returns the offset of a send in a completion. Tries the same position first, then searches by partition and
     * value.
     */
    private long offsetOf(Event event, int note, long value, int partition) {
        if (note < event.sends() && event.sendPartition(note) == partition && event.sendValue(note) == value) {
            return event.sendOffset(note);
        }
        for (int i = 0; i < event.sends(); i++) {
            if (event.sendPartition(i) == partition && event.sendValue(i) == value) {
                return event.sendOffset(i);
            }
        }
        throw new MalformedEventException("the completion does not list value " + values.text(value) + " of partition "
                + partitionIds.name(partition) + ", which was sent");
    }

    void neverCompleted(OpenOperation operation) {
        for (int note = 0; note < operation.notes(); note++) {
            if (operation.row(note) != Records.NONE) {
                partitions.apply(operation.partition(note)).mayBeWritten(operation.row(note), operation.mark(note));
            }
        }
    }

    /** Returns whether the history has a send. */
    boolean any() {
        return any;
    }

    long acknowledged() {
        return acknowledged;
    }
}
