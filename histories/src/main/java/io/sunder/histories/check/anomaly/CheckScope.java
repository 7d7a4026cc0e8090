package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.finding.ServingBrokers;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.ShareFetches;
import io.sunder.histories.check.rule.AbandonedFetches;
import io.sunder.histories.check.rule.InjectedResets;
import io.sunder.histories.trace.TraceFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** The state that the checks of all partitions of a history share, and what the checkers of transactions examine. */
public final class CheckScope {
    final ServingBrokers servingBrokers;
    final AbandonedFetches abandonedFetches;
    final InjectedResets injectedResets;

    private final HistoryIndex history;
    private final ShareFetches shareFetches;
    private final List<ReportedRecords> reportedRecords;
    private final Queue<MissingRecord> missing = new ConcurrentLinkedQueue<>();
    private final Queue<MissingRecord> lost = new ConcurrentLinkedQueue<>();
    private final Map<Integer, PartitionCheck> opened = new HashMap<>();

    public CheckScope(HistoryIndex history, TraceFile trace) {
        this.history = history;
        this.shareFetches = new ShareFetches(trace);
        this.servingBrokers = new ServingBrokers(trace);
        this.abandonedFetches = new AbandonedFetches(history, trace);
        this.injectedResets = new InjectedResets(trace);
        this.reportedRecords = Stream.generate(ReportedRecords::new)
                .limit(history.transactions().any() ? history.partitionCount() : 0)
                .toList();
    }

    public HistoryIndex history() {
        return history;
    }

    ShareFetches shareFetches() {
        return shareFetches;
    }

    /** Returns the records that have a finding, by partition. They are kept only if there are transactions. */
    public List<ReportedRecords> reportedRecords() {
        return reportedRecords;
    }

    /** Returns the missing records of transactions that had other records read, in no particular order. */
    public Queue<MissingRecord> missing() {
        return missing;
    }

    /** Returns the lost records of committed transactions, whether or not they had been read. */
    public Queue<MissingRecord> lost() {
        return lost;
    }

    /** Opens a partition for a checker of transactions. These run on one thread. */
    public PartitionCheck partition(int number) {
        return opened.computeIfAbsent(number, _ -> new PartitionCheck(this, number));
    }

    /** Calls {@link PartitionCheck#endCheck} for the partitions that were opened. */
    public void endCheck() {
        opened.values().forEach(PartitionCheck::endCheck);
    }
}
