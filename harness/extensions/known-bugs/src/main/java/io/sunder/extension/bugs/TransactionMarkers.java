package io.sunder.extension.bugs;

import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.diagnosis.evidence.FinalLog;
import io.sunder.harness.diagnosis.evidence.ServedOffsets;
import io.sunder.harness.diagnosis.evidence.ViolatedPartition;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.GroupProgress.Consumption;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.timeline.EventIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows how the transactions of a partition ended, by their markers in its log. */
final class TransactionMarkers {
    /** A batch, and the transaction of its records. */
    record TransactionalBatch(TransactionMarkers markers, DumpedBatch batch, int transaction) {
        /**
         * Returns whether its transaction has no marker in the partition, which had no leader while that transaction
         * ended, before a violation.
         */
        boolean lacksMarkerAfterOutage(Violation violation) {
            return next().map(later -> !later.isMarker() || markers.isOfLaterEpoch(later, batch))
                            .orElseGet(() -> markers.log.isCompleteAfter(batch) && markers.isOrphaned(batch))
                    && markers.wasWithoutLeader(transaction, next(), violation.lastEvent());
        }

        /** Returns the marker that ended it, if that repeats an earlier outcome whose request may have arrived late. */
        Optional<DumpedBatch> repeatedMarker() {
            return next().filter(marker -> marker.isMarker()
                    && markers.isRepeated(marker, batch, transaction)
                    && markers.hasLateRequest(marker, transaction));
        }

        boolean wasRead() {
            return markers.partition.rowOf(batch).stream().anyMatch(markers.partition.records()::wasRead);
        }

        private Optional<DumpedBatch> next() {
            return markers.firstAfter(batch, transaction);
        }
    }

    private final ViolatedPartition partition;
    private final ViolatedRun run;
    private final Transactions transactions;
    private final FinalLog log;
    private final Map<Integer, List<DumpedBatch>> batchesByTransaction = new HashMap<>();

    private TransactionMarkers(ViolatedPartition partition, ViolatedRun run) {
        this.partition = partition;
        this.run = run;
        this.transactions = partition.history().transactions();
        this.log = partition.log();
    }

    static TransactionMarkers of(String partition, ViolatedRun run) {
        return run.of(partition, TransactionMarkers.class, evidence -> new TransactionMarkers(evidence, run));
    }

    /** Returns the batch of a violation that concerns a record of a transaction, or the offset of one. */
    static Optional<TransactionalBatch> batchOf(Violation violation, ViolatedRun run) {
        TransactionMarkers markers = of(violation.subject(), run);
        return (violation.hasRecord()
                        ? markers.log.withValue(markers.partition.text(violation.row()))
                        : markers.log.at(violation.offset()))
                .flatMap(batch -> markers.transactionOf(batch)
                        .map(transaction -> new TransactionalBatch(markers, batch, transaction)));
    }

    /** Returns the batches of a transaction in all partitions. */
    static Stream<TransactionalBatch> outputOf(int transaction, ViolatedRun run) {
        return IntStream.range(0, run.history().partitionCount())
                .mapToObj(id -> of(run.history().partition(id).name(), run))
                .flatMap(markers -> markers.batchesOf(transaction)
                        .map(batch -> new TransactionalBatch(markers, batch, transaction)));
    }

    /**
     * Returns the transactions that consumed the offset of a violation. Their offsets share the outcome of their
     * output.
     */
    static Stream<Integer> consumersOf(Violation violation, ViolatedRun run) {
        return run.partition(violation.subject()).index().groups().stream()
                .flatMap(group -> group.consumptions().stream())
                .filter(consumed -> consumed.from() <= violation.offset() && violation.offset() < consumed.to())
                .map(Consumption::transaction);
    }

    /**
     * Returns whether a marker ends a transaction of a later producer epoch than that of a batch. The batch's own
     * marker can have the next epoch, unless the producer itself has ended a transaction in that one with transaction
     * version 1.
     */
    private boolean isOfLaterEpoch(DumpedBatch marker, DumpedBatch batch) {
        int next = batch.producerEpoch() + 1;
        return marker.producerEpoch() > next
                || (marker.producerEpoch() == next
                        && run.search(EndTxnRequests.class, EndTxnRequests::in).contain(batch.producer(), next));
    }

    /** Returns whether the coordinator has completed the batch's open transaction, and is not merely stuck in it. */
    private boolean isOrphaned(DumpedBatch batch) {
        return run
                .history()
                .progress()
                .stableOffsets()
                .orphans(partition.index().name())
                .stream()
                .anyMatch(orphan -> orphan.transaction().producerId() == batch.producer());
    }

    private boolean hasLateRequest(DumpedBatch marker, int transaction) {
        long endEvent = transactions.unknown(transaction) ? EventIndex.NEVER : transactions.completed(transaction);
        return run.search(EndTxnRequests.class, EndTxnRequests::in)
                .wasOvertaken(
                        marker,
                        transactions.invoked(transaction),
                        endEvent,
                        run.history().cluster().incarnations());
    }

    /** Returns the transaction of a record, if its client did not learn the outcome and the coordinator aborted it. */
    Optional<Integer> abortedByCoordinator(int row) {
        return log.withValue(partition.text(row))
                .flatMap(batch -> transactionOf(batch)
                        .filter(transactions::unknown)
                        .filter(transaction -> firstAfter(batch, transaction)
                                .filter(next -> next.isMarker()
                                        && !next.commits()
                                        && next.producerEpoch() == batch.producerEpoch() + 1)
                                .isPresent()));
    }

    Stream<DumpedBatch> batchesOf(int transaction) {
        if (batchesByTransaction.isEmpty()) {
            log.transactional()
                    .forEach(batch -> transactionOf(batch)
                            .ifPresent(id -> batchesByTransaction
                                    .computeIfAbsent(id, _ -> new ArrayList<>())
                                    .add(batch)));
        }
        return batchesByTransaction.getOrDefault(transaction, List.of()).stream();
    }

    /** Returns the producer's first marker, or batch of another transaction, after a batch. */
    private Optional<DumpedBatch> firstAfter(DumpedBatch batch, int transaction) {
        return log.after(batch)
                .filter(later -> later.isMarker() || !transactionOf(later).equals(Optional.of(transaction)))
                .findFirst();
    }

    /** The coordinator writes the markers after it has responded, but before the producer's next transaction ends. */
    private boolean wasWithoutLeader(int transaction, Optional<DumpedBatch> nextBatch, long latestEvent) {
        Optional<Integer> next = nextBatch.filter(batch -> !batch.isMarker()).flatMap(this::transactionOf);
        long endedEvent = IntStream.range(transaction + 1, transactions.size())
                .filter(later -> isOfSameProcess(later, transaction) || next.equals(Optional.of(later)))
                .filter(transactions::committed)
                .mapToLong(transactions::completed)
                .reduce(latestEvent, Math::min);
        return run.wasWithoutLeader(partition.index().name(), transactions.invoked(transaction), endedEvent);
    }

    /** Returns whether a marker is not the transaction's own, and has the outcome of an earlier one of its producer. */
    private boolean isRepeated(DumpedBatch marker, DumpedBatch batch, int transaction) {
        boolean contradicts =
                marker.commits() ? transactions.aborted(transaction) : transactions.committed(transaction);
        return marker.producerEpoch() == batch.producerEpoch()
                && (contradicts || isEarly(marker, transaction))
                && IntStream.range(0, transaction)
                        .anyMatch(earlier -> isOfSameProcess(earlier, transaction)
                                && transactions.committed(earlier) == marker.commits());
    }

    /**
     * Returns whether the log had a marker before the transaction requested it. An early read of the transaction's own
     * records does not show that, because a broker may also have ignored the last stable offset.
     */
    private boolean isEarly(DumpedBatch marker, int transaction) {
        long requestedEvent = transactions.commitInvoked(transaction);
        Records records = partition.records();
        return log.after(marker).anyMatch(later -> transactionOf(later).equals(Optional.of(transaction)))
                || partition.timeline().replicaReports().stream()
                        .anyMatch(report -> report.isPolled()
                                && report.event() < requestedEvent
                                && report.highWatermark() > marker.last())
                || partition.index().endOffsets().requestedSince(0).highestBefore(requestedEvent) > marker.last()
                || records.firstBetween(marker.last(), Long.MAX_VALUE, row -> records.firstSeen(row) < requestedEvent)
                        != Records.NONE
                || run.search(ServedOffsets.class, ServedOffsets::in)
                        .wasCommittedBefore(partition.index().name(), marker.last(), requestedEvent);
    }

    private boolean isOfSameProcess(int one, int other) {
        return !transactions.single(one) && transactions.process(one) == transactions.process(other);
    }

    private Optional<Integer> transactionOf(DumpedBatch batch) {
        return partition.rowOf(batch).stream()
                .filter(row ->
                        !batch.transaction().isEmpty() && partition.records().inTransaction(row))
                .mapToObj(partition.records()::operation)
                .findFirst();
    }
}
