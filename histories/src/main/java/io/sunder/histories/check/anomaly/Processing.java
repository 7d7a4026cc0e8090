package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.GroupProgress.Consumption;
import io.sunder.histories.check.index.GroupProgress.Move;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.rule.Absence;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Checks exactly-once processing: each input record is consumed by exactly one committed transaction of a group.
 * {@code twice-processed}: two transactions consumed it. {@code lost-processing}: none did, although the group's
 * transactions moved past it.
 */
public final class Processing {
    /** The reported or inferred outcome of a transaction. */
    private enum Outcome {
        COMMITTED,
        ABORTED,
        UNKNOWN
    }

    private final HistoryIndex history;
    /** The outcomes inferred from their output, for transactions whose outcome was not reported. */
    private final Int2ObjectOpenHashMap<Outcome> outcomes = new Int2ObjectOpenHashMap<>();

    private Processing(HistoryIndex history) {
        this.history = history;
    }

    public static void check(PartitionCheck.Scope scope, Report report) {
        HistoryIndex history = scope.history();

        Processing processing = new Processing(history);
        processing.collectOutputs(scope);
        for (int number = 0; number < history.partitionCount(); number++) {
            for (GroupProgress progress : history.partition(number).groups()) {
                if (!progress.consumptions().isEmpty()) {
                    PartitionCheck partition = scope.partition(number);
                    RepeatedProcessing.check(
                            partition, report, progress, processing.with(partition, progress, Outcome.COMMITTED));
                    processing.lost(partition, report, progress);
                    long continued = processing.sorted(partition, progress, Outcome.COMMITTED).stream()
                            .skip(1)
                            .filter(Consumption::declared)
                            .count();
                    report.compared(Guarantee.PROCESSING, continued, "committed offset");
                }
            }
        }
    }

    /** Returns whether the records from a member's start offset were processed twice. If so, only that is reported. */
    static boolean processedTwiceFrom(Transactions transactions, GroupProgress progress, Move start) {
        boolean before = false;
        boolean after = false;
        for (Consumption consumption : progress.consumptions()) {
            boolean containsStart = consumption.from() <= start.to()
                    && start.to() < consumption.to()
                    && transactions.committed(consumption.transaction());
            boolean later = transactions.completed(consumption.transaction()) >= start.event();
            before |= containsStart && !later;
            after |= containsStart && later;
        }
        return before && after;
    }

    /** Returns whether committed transactions declared ranges both before and after an offset, but none with it. */
    static boolean skipped(Transactions transactions, GroupProgress progress, long offset) {
        boolean before = false;
        boolean following = false;
        for (Consumption consumption : progress.consumptions()) {
            boolean declared = consumption.declared() && transactions.committed(consumption.transaction());
            if (declared && consumption.from() <= offset && offset < consumption.to()) {
                return false;
            }
            before |= declared && consumption.to() <= offset;
            following |= declared && consumption.from() > offset;
        }
        return before && following && offset >= progress.maxNonTransactionalCommit(EventIndex.NEVER);
    }

    /**
     * Infers outcomes. One output record that was read proves a commit, unless an abort marker may have been lost; no
     * output, despite later records, proves an abort.
     */
    private void collectOutputs(PartitionCheck.Scope scope) {
        for (int partition = 0; partition < history.partitionCount(); partition++) {
            Records records = history.partition(partition).records();
            if (records.hasOperations()) {
                collectOutputs(scope.partition(partition), latestSentRead(partition));
            }
        }
    }

    private void collectOutputs(PartitionCheck partition, long latestSentRead) {
        Records records = partition.records();
        Transactions transactions = history.transactions();
        for (int row = 0; row < records.size(); row++) {
            int transaction = records.operation(row);
            if (transaction != Records.NONE && transactions.unknown(transaction)) {
                long ended = transactions.completed(transaction);
                boolean readPast = ended != Records.NONE && ended < latestSentRead;
                boolean committed = records.wasRead(row)
                        && partition
                                .losses()
                                .ofAbortMarker(row, records.firstRead(row))
                                .isForbidden();
                Outcome inferred = committed
                        ? Outcome.COMMITTED
                        : readPast && !records.wasRead(row) ? Outcome.ABORTED : Outcome.UNKNOWN;
                outcomes.merge(transaction, inferred, Processing::combine);
            }
        }
    }

    /**
     * Returns the invocation index of the most recently sent record that a complete final read found. All transactions
     * that ended before it have their markers in the log, or the read could not have reached it. Returns
     * {@link Records#NONE} if records may be deleted, because a missing record then proves nothing.
     */
    private long latestSentRead(int partition) {
        boolean conclusive = history.finalRead(partition)
                        .filter(PartitionFinalRead::complete)
                        .isPresent()
                && !history.mayDeleteRecords(history.partition(partition).name());
        return conclusive ? history.partition(partition).records().latestSentRead(Long.MAX_VALUE) : Records.NONE;
    }

    private static Outcome combine(Outcome one, Outcome other) {
        if (one == Outcome.COMMITTED || other == Outcome.COMMITTED) {
            return Outcome.COMMITTED;
        }
        return one == other ? one : Outcome.UNKNOWN;
    }

    private Outcome outcome(PartitionCheck partition, Consumption consumption) {
        Transactions transactions = history.transactions();
        int transaction = consumption.transaction();
        if (!transactions.unknown(transaction)) {
            return transactions.committed(transaction) ? Outcome.COMMITTED : Outcome.ABORTED;
        }
        return partition.contract().isolation() == Isolation.READ_COMMITTED
                ? outcomes.getOrDefault(transaction, Outcome.UNKNOWN)
                : Outcome.UNKNOWN;
    }

    /** Returns the consumptions with an outcome, in the order in which their transactions completed. */
    private List<Consumption> with(PartitionCheck partition, GroupProgress progress, Outcome outcome) {
        return progress.consumptions().stream()
                .filter(consumption -> outcome(partition, consumption) == outcome)
                .toList();
    }

    private List<Consumption> sorted(PartitionCheck partition, GroupProgress progress, Outcome outcome) {
        return with(partition, progress, outcome).stream()
                .sorted(Comparator.comparingLong(Consumption::from))
                .toList();
    }

    /** Detects lost processing. Only declared ranges show where the group continued; polls alone do not. */
    private void lost(PartitionCheck partition, Report report, GroupProgress progress) {
        Records records = partition.records();
        List<Consumption> uncertain = sorted(partition, progress, Outcome.UNKNOWN);
        List<Consumption> committed = sorted(partition, progress, Outcome.COMMITTED);
        long reached = committed.isEmpty() ? Event.UNKNOWN_OFFSET : start(partition, progress, committed.get(0));
        long reachedAfterEvent = EventIndex.NONE;
        long reachedEvent = EventIndex.NEVER;
        for (Consumption consumption : committed) {
            if (consumption.declared()) {
                if (reached != Event.UNKNOWN_OFFSET && consumption.from() > reached) {
                    long position = reached;
                    long afterEvent = reachedAfterEvent;
                    long detectedEvent = history.transactions().completed(consumption.transaction());
                    long skippedUntilOffset = progress.maxNonTransactionalCommit(detectedEvent);
                    Ruling reset = (reachedEvent == EventIndex.NEVER
                                    ? partition.positions().ofPosition(position, detectedEvent, detectedEvent)
                                    : partition.positions().ofMember(progress, position, reachedEvent, detectedEvent))
                            .or(() -> partition.resetToEnd(position, consumption.from(), afterEvent, detectedEvent));
                    partition
                            .strictest(
                                    position,
                                    consumption.from(),
                                    r -> partition.isDeliverable(r)
                                            && records.offset(r) >= skippedUntilOffset
                                            && !partition.reportedRecords().skipped(progress, records.offset(r))
                                            && !consumedBy(uncertain, records.offset(r)),
                                    r -> partition.skip(r, () -> reset, consumption.from(), Absence.by(detectedEvent)))
                            .ifPresent(record -> lost(partition, report, progress, consumption, record));
                }
                if (consumption.to() >= reached) {
                    reached = consumption.to();
                    reachedEvent = history.transactions().completed(consumption.transaction());
                }
                reachedAfterEvent = history.transactions().invoked(consumption.transaction());
            }
        }
    }

    private static boolean consumedBy(List<Consumption> consumptions, long offset) {
        return consumptions.stream().anyMatch(one -> one.from() <= offset && offset < one.to());
    }

    /**
     * Returns the group's start offset, if an aborted transaction reveals it. Without a committed offset the group
     * restarts there, unless the next transaction may have started at the log end offset after a reset to the latest
     * offset.
     */
    private long start(PartitionCheck partition, GroupProgress progress, Consumption next) {
        Optional<Consumption> first = sorted(partition, progress, Outcome.ABORTED).stream()
                .filter(Consumption::declared)
                .findFirst();
        if (first.isEmpty()) {
            return Event.UNKNOWN_OFFSET;
        }
        int row = partition.firstSeenAtOrBeyond(next.from());
        boolean logContinued = row != Records.NONE
                && partition.seenEvent(row)
                        < history.transactions().completed(first.get().transaction());
        return logContinued ? Math.min(first.get().from(), next.from()) : Event.UNKNOWN_OFFSET;
    }

    private void lost(
            PartitionCheck partition,
            Report report,
            GroupProgress progress,
            Consumption following,
            RuledRecord record) {
        int row = record.row();
        long detectedEvent = history.transactions().completed(following.transaction());

        report.add(partition.anomaly(
                AnomalyKind.LOST_PROCESSING,
                record.ruling(),
                partition.records().offset(row),
                row,
                () -> "the transactions of " + progress.group().describe() + " advanced to offset " + following.to()
                        + " of "
                        + partition.name() + " (" + partition.at(detectedEvent)
                        + "), but no committed transaction consumed value "
                        + partition.value(row) + " at offset "
                        + partition.records().offset(row),
                partition.existedEvent(row),
                detectedEvent));
    }
}
