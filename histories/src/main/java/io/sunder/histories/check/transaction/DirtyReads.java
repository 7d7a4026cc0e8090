package io.sunder.histories.check.transaction;

import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.rule.Excuse.InjectedFault;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.BitSet;
import java.util.Optional;

/**
 * Detects reads of values that should not be visible, with one finding per value. {@code phantom}: the value was never
 * sent, or was read before its send was invoked. {@code G1a}: its send certainly failed, or its transaction aborted.
 * {@code precommitted-read}: it was read before its transaction requested the commit.
 *
 * <p>There are two proofs of a precommitted read. First, a transaction read its own value, since its polls precede its
 * commit. Second, the transaction's completion records when the commit was requested ({@code commit-invoked}), and a
 * read of the value had finished by then: either a poll, or a transaction whose own commit was requested no later.
 */
public final class DirtyReads {
    private final PartitionCheck partition;
    private final Records records;
    private final Report report;

    private DirtyReads(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.report = report;
    }

    public static void check(PartitionCheck partition, Report report) {
        DirtyReads check = new DirtyReads(partition, report);
        BitSet examined = new BitSet(0);
        for (int row = 0; row < check.records.size(); row++) {
            // Of the copies of a value, the first one that was read stands for all.
            if (check.records.wasRead(row) && !examined.get(check.records.original(row))) {
                examined.set(check.records.original(row));
                check.read(row);
            }
        }
    }

    private void read(int row) {
        if (!records.sent(row) || records.readTooEarly(row)) {
            if (partition.history().recordsSends()) {
                phantom(row);
            }
        } else if (records.failed(row)) {
            aborted(row);
        } else if (records.inTransaction(row)) {
            committed(row);
        }
    }

    private void phantom(int row) {
        Optional<Send> elsewhere = records.sent(row) ? Optional.empty() : sentElsewhere(records.value(row));
        String reason = records.sent(row)
                ? "before its send was invoked (" + partition.at(records.invoked(row)) + ")"
                : elsewhere
                        .map(send -> "but it was sent to " + send.describe() + ", so it is in the wrong partition")
                        .orElse("but it was never sent");
        report.add(partition.anomaly(
                AnomalyKind.PHANTOM,
                elsewhere.map(send -> lateAttempt(row, send)).orElse(Ruling.FORBIDDEN),
                records.offset(row),
                row,
                () -> describeRead(row) + " (" + partition.at(records.firstRead(row)) + "), " + reason,
                records.firstRead(row),
                records.invoked(row)));
    }

    private String describeRead(int row) {
        return "value " + partition.value(row) + " was read at offset " + records.offset(row) + " of "
                + partition.name();
    }

    /** The send of a value to another partition. */
    private record Send(PartitionIndex partition, int row) {
        String describe() {
            return partition.name() + " (event " + partition.records().invoked(row) + ")";
        }
    }

    /**
     * Before version 13, a Produce request identifies its topic by name. An attempt that was delayed in the network can
     * therefore reach the successor of a deleted topic. A record that has kept its old offset has survived the deletion
     * instead.
     */
    private Ruling lateAttempt(int row, Send send) {
        String name = send.partition.name();
        Records old = send.partition.records();
        boolean possible = TopicIncarnations.kafkaName(name).equals(TopicIncarnations.kafkaName(partition.name()))
                && !old.failed(send.row)
                && old.offset(send.row) != records.offset(row);
        return partition
                .history()
                .faults()
                .topicDeletion(name)
                .filter(fault -> possible && fault.beginIndex() < records.firstRead(row))
                .map(fault -> Ruling.permitted(
                        new InjectedFault(fault, "a delayed request may write to the new topic of that name")))
                .orElse(Ruling.FORBIDDEN);
    }

    private Optional<Send> sentElsewhere(long value) {
        for (int other = 0; other < partition.history().partitionCount(); other++) {
            PartitionIndex candidate = partition.history().partition(other);
            int row = other == partition.number()
                    ? Records.NONE
                    : candidate.records().rowOf(value);
            if (row != Records.NONE && candidate.records().sent(row)) {
                return Optional.of(new Send(candidate, row));
            }
        }
        return Optional.empty();
    }

    /** Reports G1a. If the abort marker is lost, the transaction commits together with its producer's next one. */
    private void aborted(int row) {
        boolean txn = records.inTransaction(row);
        Ruling ruling = txn
                ? Visibility.abortedRead(partition.contract())
                        .or(() -> partition.losses().ofAbortMarker(row, records.firstRead(row)))
                : Ruling.FORBIDDEN;
        partition.newlyReported().add(row, ruling.anomalyClass());
        report.add(partition.anomaly(
                AnomalyKind.G1A,
                ruling,
                records.offset(row),
                row,
                () -> describeRead(row) + " (" + partition.at(records.firstRead(row)) + ") although its "
                        + (txn ? "transaction aborted" : "send failed") + " ("
                        + partition.at(records.completed(row))
                        + ")",
                records.invoked(row),
                records.completed(row),
                records.firstRead(row)));
    }

    private void committed(int row) {
        int writer = records.operation(row);
        long commit = partition.transactions().commitInvoked(writer);
        if (records.readByItself(row)) {
            precommitted(row, partition.transactions().completed(writer), "the transaction that had sent it");
        } else if (commit != Event.UNKNOWN_COMMIT && records.firstRead(row) < commit) {
            precommitted(row, records.firstRead(row), "event " + records.firstRead(row));
        }
    }

    private void precommitted(int row, long detectedEvent, String readerDescription) {
        partition.newlyReported().addReadEarly(row);
        int writer = records.operation(row);
        long commit = partition.transactions().commitInvoked(writer);
        String timing = commit == Event.UNKNOWN_COMMIT
                ? "before it committed (" + partition.at(detectedEvent) + ")"
                : "before event " + commit + ", when the commit of its transaction was requested";
        report.add(partition.anomaly(
                AnomalyKind.PRECOMMITTED_READ,
                Visibility.precommittedRead(partition.contract()),
                records.offset(row),
                row,
                () -> describeRead(row) + " by " + readerDescription + ", " + timing,
                records.invoked(row),
                detectedEvent,
                partition.transactions().completed(writer)));
    }

    /** Checks the reads of transactions that requested their commit before the writer did. */
    public static void amongTransactions(PartitionCheck.Scope scope, Report report) {
        HistoryIndex history = scope.history();
        Transactions transactions = history.transactions();
        for (int read = 0; transactions.commitsTimed() && read < transactions.reads(); read++) {
            int row = transactions.readRow(read);
            int reader = transactions.reader(read);
            int writer = history.partition(transactions.readPartition(read))
                    .records()
                    .operation(row);
            boolean early = transactions.commitInvoked(writer) != Event.UNKNOWN_COMMIT
                    && transactions.commitInvoked(reader) != Event.UNKNOWN_COMMIT
                    && transactions.commitInvoked(reader) < transactions.commitInvoked(writer)
                    && reader != writer;
            if (early && !transactions.aborted(writer) && !transactions.single(writer)) {
                DirtyReads check = new DirtyReads(scope.partition(transactions.readPartition(read)), report);
                boolean alreadyReported = check.records.readTooEarly(row)
                        || check.partition.reportedRecords().readEarly(row)
                        || check.partition.newlyReported().readEarly(row);
                if (!alreadyReported) {
                    check.precommitted(
                            row,
                            transactions.completed(reader),
                            "the transaction of " + history.clients().consumer(transactions.process(reader)));
                }
            }
        }
    }
}
