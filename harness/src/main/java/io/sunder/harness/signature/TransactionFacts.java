package io.sunder.harness.signature;

import io.sunder.harness.evidence.ReplicaDump.DumpedBatch;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives why a transaction had the wrong outcome in a partition, from its markers in the log. */
final class TransactionFacts {
    /** The highest epoch that a coordinator gives to a producer. It reserves the next one for fencing. */
    private static final int LAST_EPOCH = Short.MAX_VALUE - 1;

    private final ViolatedPartition partition;
    private final Transactions transactions;
    private final FinalLog log;
    private final TraceFacts trace;
    private final Map<Integer, List<DumpedBatch>> batchesByTransaction = new HashMap<>();

    TransactionFacts(ViolatedPartition partition, TraceFacts trace) {
        this.trace = trace;
        this.partition = partition;
        this.transactions = partition.history().transactions();
        this.log = partition.log();
    }

    /** Returns the facts for a violation that concerns a record of a transaction, or the offset of one. */
    Set<Fact> of(Violation violation) {
        if (violation.kind() == AnomalyKind.NO_PROGRESS) {
            return ofStall(violation);
        }
        Optional<DumpedBatch> batch =
                violation.hasRecord() ? log.withValue(partition.text(violation.row())) : log.at(violation.offset());
        return batch.flatMap(found -> transactionOf(found).map(transaction -> of(found, transaction)))
                .orElse(Set.of());
    }

    /**
     * Returns the facts of a transaction in the last epoch that held back the last stable offset throughout a stall. Its
     * transactional id cannot continue either.
     */
    private Set<Fact> ofStall(Violation stall) {
        int id = partition.history().partitionIds().id(partition.index().name());
        return partition
                .history()
                .progress()
                .stableOffsets()
                .lastEndOffset(id)
                .filter(end -> end.requestEvent() > stall.lastEvent())
                .flatMap(end -> log.at(end.offset()))
                .flatMap(batch -> transactionOf(batch)
                        .filter(transaction -> transactions.invoked(transaction) < stall.firstEvent())
                        .map(transaction -> of(batch, transaction)))
                .filter(facts -> facts.contains(Fact.LAST_PRODUCER_EPOCH))
                .orElse(Set.of());
    }

    /** Returns the facts for each batch of a transaction that a repeated marker with this outcome has ended. */
    Stream<Set<Fact>> ofRepeatedMarker(int transaction, boolean commits) {
        return batchesOf(transaction)
                .filter(batch -> firstAfter(batch, transaction)
                        .filter(next -> next.commits() == commits)
                        .isPresent())
                .map(batch -> of(batch, transaction))
                .filter(facts -> facts.contains(Fact.ENDED_BY_REPEATED_MARKER));
    }

    /** Returns the facts for each batch of a transaction that has this fact. */
    Stream<Set<Fact>> ofBatchesWith(Fact fact, int transaction) {
        return batchesOf(transaction).map(batch -> of(batch, transaction)).filter(facts -> facts.contains(fact));
    }

    /** Returns the facts for each batch of a transaction that a consumer has read. */
    Stream<Set<Fact>> ofReadBatches(int transaction) {
        return batchesOf(transaction)
                .filter(batch -> partition.rowOf(batch).stream().anyMatch(partition.records()::wasRead))
                .map(batch -> of(batch, transaction));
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

    private Stream<DumpedBatch> batchesOf(int transaction) {
        if (batchesByTransaction.isEmpty()) {
            log.transactional()
                    .forEach(batch -> transactionOf(batch)
                            .ifPresent(id -> batchesByTransaction
                                    .computeIfAbsent(id, unused -> new ArrayList<>())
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

    private Set<Fact> of(DumpedBatch batch, int transaction) {
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        Optional<DumpedBatch> next = firstAfter(batch, transaction);
        // From transaction version 2 on, a marker has the epoch after that of its transaction.
        boolean missing = next.map(later -> !later.isMarker() || later.producerEpoch() > batch.producerEpoch() + 1)
                .orElseGet(() -> log.isCompleteAfter(batch));
        if (missing) {
            facts.add(Fact.MARKER_MISSING);
            if (wasWithoutLeader(transaction)) {
                facts.add(Fact.PARTITION_WITHOUT_LEADER);
            } else if (batch.producerEpoch() == LAST_EPOCH) {
                facts.add(Fact.LAST_PRODUCER_EPOCH);
            }
        } else if (wasReversed(batch, transaction)) {
            facts.add(Fact.UNCOMMITTED_OUTCOME_REVERSED);
        } else if (next.isPresent() && isRepeated(next.get(), batch, transaction)) {
            facts.add(Fact.ENDED_BY_REPEATED_MARKER);
            boolean shared = Stream.concat(log.before(batch), log.after(batch))
                            .anyMatch(other -> other.producerEpoch() == batch.producerEpoch()
                                    && transactionOf(other)
                                            .filter(id -> id != transaction)
                                            .isPresent())
                    || trace.sharedEpochs().contain(batch.producer(), batch.producerEpoch());
            facts.add(shared ? Fact.PRODUCER_EPOCH_SHARED : Fact.PRODUCER_EPOCH_PER_TRANSACTION);
        } else if (transactions.aborted(transaction)
                && next.filter(marker -> !marker.commits()).isPresent()) {
            facts.addAll(trace.ofAbortedBatch(
                    partition.history(),
                    partition.index().name(),
                    batch.first(),
                    next.get().first()));
        }
        return facts;
    }

    /** A producer cannot begin another transaction while the outcome is uncommitted. */
    private boolean wasReversed(DumpedBatch batch, int transaction) {
        return trace.doubtfulOutcomes(partition.history()).stream()
                .filter(outcome -> outcome.opposed()
                        || firstAfter(batch, transaction)
                                .filter(marker -> marker.commits() != outcome.commits())
                                .isPresent())
                .anyMatch(outcome -> outcome.producerId() == batch.producer()
                        && outcome.producerEpoch() == batch.producerEpoch()
                        && isLatestBefore(transaction, outcome.eventsBefore()));
    }

    private boolean isLatestBefore(int transaction, long event) {
        return transactions.invoked(transaction) < event
                && IntStream.range(transaction + 1, transactions.size())
                        .noneMatch(later -> isOfSameProcess(later, transaction) && transactions.invoked(later) < event);
    }

    /** The coordinator writes the markers after it has responded, but before the producer's next transaction ends. */
    private boolean wasWithoutLeader(int transaction) {
        long endedEvent = IntStream.range(transaction + 1, transactions.size())
                .filter(later -> isOfSameProcess(later, transaction) && transactions.committed(later))
                .mapToLong(transactions::completed)
                .findFirst()
                .orElse(EventIndex.NEVER);
        List<Phase> phases = partition.timeline().phases();
        return IntStream.range(0, phases.size())
                .anyMatch(i -> !phases.get(i).state().hasLeader()
                        && phases.get(i).earliestEvent() <= endedEvent
                        && (i + 1 == phases.size()
                                || phases.get(i + 1).observedEvent() > transactions.invoked(transaction)));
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
                || trace.servedOffsets(partition.index().name()).wasCommittedBefore(marker.last(), requestedEvent);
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
