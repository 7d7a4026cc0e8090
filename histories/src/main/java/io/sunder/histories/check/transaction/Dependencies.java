package io.sunder.histories.check.transaction;

import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.graph.Graph;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import it.unimi.dsi.fastutil.ints.IntArrays;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrays;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The graph of what must have been committed before what. Its nodes are the operations of {@link Transactions} that
 * took effect, that is, that committed or were read. Its edges are added in three stages.
 *
 * <ul>
 * <li>wr: from the writer of a record to a transaction that read it. The label is the number of that read. A read
 *     before the commit request or before the send has another finding, and creates no edge.
 * <li>process: from a transaction to the next transaction of the same process.
 * <li>realtime: from an operation that had finished, or whose record had been read, to those that started later. To
 *     avoid an edge for each pair, the finish times form a chain of waypoints. Each operation has one edge into the
 *     chain and one from it.
 * </ul>
 */
final class Dependencies {
    /** The labels of the edges that are not reads. */
    static final int PROCESS = -1;

    static final int REALTIME = -2;

    private static final long NEVER = Long.MAX_VALUE;

    private final HistoryIndex history;
    private final List<ReportedRecords> reportedRecords;
    private final Transactions transactions;
    private final BitSet effective;
    private final long[] finishedAt;
    private final int[] byInvocation;
    private final int[] byFinish;
    private final Graph graph;

    Dependencies(HistoryIndex history, List<ReportedRecords> reportedRecords) {
        this.reportedRecords = reportedRecords;
        this.history = history;
        this.transactions = history.transactions();
        this.effective = new BitSet(transactions.size());
        this.finishedAt = new long[transactions.size()];

        findEffects();

        this.byInvocation = byInvocation();
        this.byFinish = byFinish();
        this.graph = new Graph(transactions.size(), byFinish.length);
    }

    private void findEffects() {
        Arrays.fill(finishedAt, NEVER);
        for (int operation = 0; operation < finishedAt.length; operation++) {
            if (transactions.committed(operation)) {
                effective.set(operation);
                finishedAt[operation] = transactions.completed(operation);
            }
        }
        for (int partition = 0; partition < history.partitionCount(); partition++) {
            Records records = history.partition(partition).records();
            for (int row = 0; records.hasOperations() && row < records.size(); row++) {
                if (records.operation(row) != Records.NONE) {
                    effectOf(records, row, reportedRecords.get(partition));
                }
            }
        }
    }

    private void effectOf(Records records, int row, ReportedRecords known) {
        int operation = records.operation(row);
        if (!records.wasRead(row) || records.readTooEarly(row) || records.failed(row)) {
            return;
        }
        effective.set(operation);
        if (!known.readEarly(row)) {
            finishedAt[operation] = Math.min(finishedAt[operation], records.firstRead(row));
        }
        if (transactions.single(operation) && records.acked(row)) {
            finishedAt[operation] = Math.min(finishedAt[operation], records.completed(row));
        }
    }

    /** Returns the operations that took effect, in order of invocation. */
    private int[] byInvocation() {
        int[] operations = effective.stream().toArray();
        IntArrays.mergeSort(operations, (a, b) -> Long.compare(transactions.invoked(a), transactions.invoked(b)));
        return operations;
    }

    /** Returns the operations with a known finish event, in finish order. */
    private int[] byFinish() {
        int[] operations =
                effective.stream().filter(o -> finishedAt[o] != NEVER).toArray();
        LongArrays.radixSortIndirect(operations, finishedAt, true);
        return operations;
    }

    Graph graph() {
        return graph;
    }

    void addReads() {
        for (int read = 0; read < transactions.reads(); read++) {
            int partition = transactions.readPartition(read);
            Records records = history.partition(partition).records();
            int row = transactions.readRow(read);
            int writer = records.operation(row);
            boolean known =
                    records.readTooEarly(row) || reportedRecords.get(partition).readEarly(row);
            if (writer != transactions.reader(read) && effective.get(writer) && !known) {
                graph.add(writer, transactions.reader(read), read);
            }
        }
    }

    void addProcessOrder() {
        Long2IntOpenHashMap last = new Long2IntOpenHashMap();
        last.defaultReturnValue(Records.NONE);
        for (int operation : byInvocation) {
            int before = last.put(transactions.process(operation), operation);
            if (before != Records.NONE) {
                graph.add(before, operation, PROCESS);
            }
        }
    }

    void addRealTimeOrder() {
        int waypoints = transactions.size();
        for (int i = 0; i < byFinish.length; i++) {
            graph.add(byFinish[i], waypoints + i, REALTIME);
            if (i + 1 < byFinish.length) {
                graph.add(waypoints + i, waypoints + i + 1, REALTIME);
            }
        }
        int passed = 0;
        for (int operation : byInvocation) {
            while (passed < byFinish.length && finishedAt[byFinish[passed]] < transactions.invoked(operation)) {
                passed++;
            }
            if (passed > 0) {
                graph.add(waypoints + passed - 1, operation, REALTIME);
            }
        }
    }

    /** Returns the index of the first event at which the operation had finished or one of its records had been read. */
    long finishedAt(int operation) {
        return finishedAt[operation];
    }
}
