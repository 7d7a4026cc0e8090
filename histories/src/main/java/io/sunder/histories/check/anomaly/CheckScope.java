package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.FindingContext;
import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.ShareFetches;
import io.sunder.histories.trace.TraceFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** The state that the checks of all partitions of a history share, and what the checkers of transactions examine. */
public final class CheckScope {
    private final HistoryIndex history;
    private final FindingContext context;
    private final VisibleTransactions visible;
    private final ShareFetches shareFetches;
    private final List<ReportedRecords> reportedRecords;
    private final Queue<MissingRecord> missing = new ConcurrentLinkedQueue<>();
    private final Queue<MissingRecord> lost = new ConcurrentLinkedQueue<>();
    private final Map<Integer, PartitionCheck> opened = new HashMap<>();

    public CheckScope(HistoryIndex history, TraceFile trace) {
        this.history = history;
        this.context = new FindingContext(history);
        this.visible = new VisibleTransactions(history);
        this.shareFetches = new ShareFetches(trace);
        this.reportedRecords = Stream.generate(ReportedRecords::new)
                .limit(history.partitionCount())
                .toList();
    }

    HistoryIndex history() {
        return history;
    }

    FindingContext context() {
        return context;
    }

    VisibleTransactions visible() {
        return visible;
    }

    ShareFetches shareFetches() {
        return shareFetches;
    }

    /** Returns the records that have a finding, by partition. */
    List<ReportedRecords> reportedRecords() {
        return reportedRecords;
    }

    /** Returns the missing records of transactions that had other records read, in no particular order. */
    Queue<MissingRecord> missing() {
        return missing;
    }

    /** Returns the lost records of committed transactions, whether or not they had been read. */
    Queue<MissingRecord> lost() {
        return lost;
    }

    /** Opens a partition for a checker of transactions. These run on one thread. */
    PartitionCheck partition(int number) {
        return opened.computeIfAbsent(number, unused -> new PartitionCheck(this, number));
    }

    /** Calls {@link PartitionCheck#endCheck} for the partitions that were opened. */
    public void endCheck() {
        opened.values().forEach(PartitionCheck::endCheck);
    }
}
