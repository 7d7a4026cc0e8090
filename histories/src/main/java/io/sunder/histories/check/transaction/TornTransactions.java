package io.sunder.histories.check.transaction;

import io.sunder.histories.check.anomaly.MissingRecord;
import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.index.VisibleTransactions;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Detects {@code torn-txn}: one record of a transaction was read, but another is missing, although readers passed its
 * offset or the final read was complete. There is one finding per transaction, and its missing records are not also
 * reported as lost writes. {@code MissingRecords} finds the missing records in each partition.
 */
public final class TornTransactions {

    private final HistoryIndex history;
    private final Transactions transactions;
    private final VisibleTransactions visible;

    private TornTransactions(PartitionCheck.Scope scope) {
        this.history = scope.history();
        this.transactions = history.transactions();
        this.visible = history.visibleTransactions();
    }

    /**
     * Reports the missing records of all partitions, in transaction order. A transaction that was read completely and
     * has since lost only some of its records is torn too, as a consequence of that loss.
     */
    public static void check(PartitionCheck.Scope scope, Report report) {
        Map<Integer, MissingRecord> unread = strictest(scope, scope.missing());
        Map<Integer, MissingRecord> all = strictest(scope, scope.lost());
        if (!all.isEmpty()) {
            all.keySet().retainAll(surviving(scope));
        }
        all.putAll(unread);
        TornTransactions torn = new TornTransactions(scope);
        all.forEach((transaction, one) -> {
            PartitionCheck partition = scope.partition(one.partition());
            report.add(torn.anomaly(transaction, one, partition).consequenceIf(!unread.containsKey(transaction)));
        });
        report.compared(Guarantee.ATOMICITY, torn.countObserved(), "transaction");
    }

    /**
     * Counts the transactions of which a reader could have seen too much or too little: it read past an aborted record,
     * read two records, or read one whose commit is dated.
     */
    private long countObserved() {
        BitSet read = new BitSet();
        BitSet observed = new BitSet();
        for (int partition = 0; partition < history.partitionCount(); partition++) {
            Records records = history.partition(partition).records();
            long latestSendEvent = records.latestSentRead(Long.MAX_VALUE);
            boolean readToEnd = history.finalRead(partition)
                    .filter(PartitionFinalRead::complete)
                    .isPresent();
            IntStream.range(0, records.size()).filter(records::inTransaction).forEach(row -> {
                int transaction = records.operation(row);
                if (records.wasRead(row)) {
                    if (read.get(transaction) || transactions.commitInvoked(transaction) != Event.UNKNOWN_COMMIT) {
                        observed.set(transaction);
                    }
                    read.set(transaction);
                } else if (records.failed(row) && (readToEnd || records.invoked(row) < latestSendEvent)) {
                    observed.set(transaction);
                }
            });
        }
        return observed.cardinality();
    }

    /** Returns the record with the strictest ruling of each transaction. */
    private static Map<Integer, MissingRecord> strictest(
            PartitionCheck.Scope scope, Collection<MissingRecord> missing) {
        Comparator<MissingRecord> order = Comparator.comparing(
                        (MissingRecord one) -> one.ruling().answer(), Comparator.reverseOrder())
                .thenComparing(one -> scope.partition(one.partition()).name())
                .thenComparingInt(MissingRecord::row);
        Map<Integer, MissingRecord> worst = new TreeMap<>();
        for (MissingRecord one : missing) {
            worst.merge(
                    scope.partition(one.partition()).records().operation(one.row()), one, BinaryOperator.minBy(order));
        }
        return worst;
    }

    /** Returns the transactions of which the final read found a record. */
    private static Set<Integer> surviving(PartitionCheck.Scope scope) {
        return IntStream.range(0, scope.history().partitionCount())
                .mapToObj(scope::partition)
                .flatMap(partition -> IntStream.range(0, partition.records().size())
                        .filter(partition.evidence()::survived)
                        .mapToObj(partition.records()::operation))
                .collect(Collectors.toSet());
    }

    private Anomaly anomaly(int transaction, MissingRecord missing, PartitionCheck partition) {
        PartitionIndex seen = history.partition(visible.partition(transaction));
        Records records = partition.records();
        long offset = records.offset(missing.row());
        String outcome = transactions.committed(transaction)
                ? "committed (" + partition.at(transactions.completed(transaction)) + ")"
                : "must have committed, because one of its records was read";
        String text = "the transaction of " + history.clients().producer(transactions.process(transaction)) + " (event "
                + transactions.invoked(transaction) + ") " + outcome + ": its value "
                + partition.text(seen.records().value(visible.row(transaction))) + " of " + seen.name() + " was read ("
                + partition.at(visible.firstSeen(transaction)) + "), and its value " + partition.value(missing.row())
                + " "
                + (offset < 0 ? "" : "at offset " + offset + " ") + "of " + partition.name() + " was also sent, but "
                + missing.detail().get();
        return partition.anomaly(
                AnomalyKind.TORN_TXN,
                missing.ruling(),
                offset,
                missing.row(),
                () -> text,
                transactions.invoked(transaction),
                transactions.completed(transaction),
                visible.firstSeen(transaction),
                missing.detectedEvent());
    }
}
