package io.sunder.histories.check;

import io.sunder.histories.check.PartitionFindings.AnomalyEvidence;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Detects {@code torn-txn}: one record of a transaction was read, but another is missing, although readers passed its
 * offset or the final read was complete. There is one finding per transaction, and its missing records are not also
 * reported as lost writes. {@link LostWrites} and {@link UnknownOutcomes} find the missing records in each partition.
 */
final class TornTransactions {
    private static final int NEVER_READ = Records.NONE;

    private final HistoryIndex history;
    private final Transactions transactions;
    private final long[] firstSeen;
    private final int[] seenPartition;
    private final int[] seenRow;

    /**
     * A missing record of a transaction that had another record read.
     *
     * @param clause the clause that allows the loss
     * @param detectedEvent index of the event that reveals the loss
     * @param detail a description of the evidence, starting with a comma
     */
    record Missing(PartitionCheck partition, int row, Optional<String> clause, long detectedEvent, String detail) {
        /** Orders violations first, then by partition and row. */
        private static final Comparator<Missing> ORDER = Comparator.comparing(
                        (Missing found) -> found.clause.isPresent())
                .thenComparing(found -> found.partition.name())
                .thenComparingInt(found -> found.row);
    }

    /** Finds the transactions of which a consumer read at least one record. */
    TornTransactions(HistoryIndex history) {
        this.history = history;
        this.transactions = history.transactions();
        this.firstSeen = new long[transactions.size()];
        this.seenPartition = new int[transactions.size()];
        this.seenRow = new int[transactions.size()];
        Arrays.fill(firstSeen, NEVER_READ);
        for (int partition = 0; transactions.any() && partition < history.partitionCount(); partition++) {
            indexReads(partition, history.partition(partition).records());
        }
    }

    private void indexReads(int partition, Records records) {
        for (int row = 0; row < records.size(); row++) {
            int operation = records.operation(row);
            boolean visible = operation != Records.NONE && records.wasRead(row) && !records.readTooEarly(row);
            if (visible && (firstSeen[operation] == NEVER_READ || records.firstRead(row) < firstSeen[operation])) {
                firstSeen[operation] = records.firstRead(row);
                seenPartition[operation] = partition;
                seenRow[operation] = row;
            }
        }
    }

    /** Returns whether any record of the transaction was read; false for {@link Records#NONE}. */
    boolean seen(int transaction) {
        return transaction != Records.NONE && firstSeen[transaction] != NEVER_READ;
    }

    /** Returns the index of the first event that read a record of the transaction. */
    long firstSeen(int transaction) {
        return firstSeen[transaction];
    }

    /** Reports the missing records of all partitions, in transaction order. */
    void check(List<Missing> missing, Report report) {
        Map<Integer, Missing> worst = new TreeMap<>();
        for (Missing one : missing) {
            worst.merge(
                    one.partition.records().operation(one.row),
                    one,
                    (a, b) -> Missing.ORDER.compare(a, b) <= 0 ? a : b);
        }
        worst.forEach((transaction, one) -> {
            PartitionFindings found = new PartitionFindings(one.partition, report);
            found.addAnomaly(AnomalyKind.TORN_TXN, one.clause, () -> evidence(transaction, one, found));
        });
    }

    private AnomalyEvidence evidence(int transaction, Missing missing, PartitionFindings found) {
        PartitionCheck partition = missing.partition;
        PartitionIndex seen = history.partition(seenPartition[transaction]);
        Records records = partition.records();
        long offset =
                records.offset(missing.row) >= 0 ? records.offset(missing.row) : records.claimedOffset(missing.row);
        String outcome = transactions.committed(transaction)
                ? "committed (" + partition.at(transactions.completed(transaction)) + ")"
                : "must have committed, because one of its records was read";
        String text = "the transaction of process " + transactions.process(transaction) + " (event "
                + transactions.invoked(transaction) + ") " + outcome + ": its value "
                + partition.text(seen.records().value(seenRow[transaction])) + " of " + seen.name() + " was read ("
                + partition.at(firstSeen[transaction]) + "), and its value " + partition.value(missing.row) + " "
                + (offset < 0 ? "" : "at offset " + offset + " ") + "of " + partition.name() + " was also sent"
                + missing.detail;
        return found.evidence(
                offset,
                missing.row,
                text,
                transactions.invoked(transaction),
                transactions.completed(transaction),
                firstSeen[transaction],
                missing.detectedEvent);
    }
}
