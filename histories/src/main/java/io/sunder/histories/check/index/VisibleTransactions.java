package io.sunder.histories.check.index;

import io.sunder.histories.history.Contract.Isolation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;

/**
 * The first record of each transaction that a consumer read. Under read_committed, such a read proves the commit, and
 * so settles a transaction whose outcome is unknown: the offsets that its sends received count as acknowledged.
 */
public final class VisibleTransactions {
    private static final int NEVER_READ = Records.NONE;

    private final long[] firstSeen;
    private final int[] seenPartition;
    private final int[] seenRow;

    /** The transactions that have an unknown outcome, and must have committed. */
    private final BitSet proven = new BitSet(0);

    /** Finds the transactions of which a consumer read a record, and places the records of those that this settles. */
    VisibleTransactions(
            Transactions transactions, List<PartitionIndex> partitions, Function<String, Isolation> isolation) {
        this.firstSeen = new long[transactions.size()];
        this.seenPartition = new int[transactions.size()];
        this.seenRow = new int[transactions.size()];
        Arrays.fill(firstSeen, NEVER_READ);
        for (int partition = 0; transactions.any() && partition < partitions.size(); partition++) {
            indexReads(partition, partitions.get(partition).records());
        }
        for (int transaction = 0; transaction < transactions.size(); transaction++) {
            if (transactions.unknown(transaction) && seen(transaction)) {
                String name = partitions.get(seenPartition[transaction]).name();
                proven.set(transaction, isolation.apply(name) == Isolation.READ_COMMITTED);
            }
        }
        partitions.forEach(partition -> partition.records().acknowledgeClaims(this::provesCommit));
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
    public boolean seen(int transaction) {
        return transaction != Records.NONE && firstSeen[transaction] != NEVER_READ;
    }

    /** Returns whether only a read shows that a transaction committed; false for {@link Records#NONE}. */
    public boolean provesCommit(int transaction) {
        return transaction != Records.NONE && proven.get(transaction);
    }

    /** Returns the index of the first event that read a record of the transaction. */
    public long firstSeen(int transaction) {
        return firstSeen[transaction];
    }

    /** Returns the partition id of the record of {@link #firstSeen}. */
    public int partition(int transaction) {
        return seenPartition[transaction];
    }

    /** Returns the row of the record of {@link #firstSeen}. */
    public int row(int transaction) {
        return seenRow[transaction];
    }
}
