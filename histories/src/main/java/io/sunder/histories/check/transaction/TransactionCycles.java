package io.sunder.histories.check.transaction;

import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.graph.Graph.Step;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Detects transactions that must each have committed before the next, in a cycle: {@code G1c} (Adya, "Weak
 * consistency", 1999; {@link Dependencies} defines the edges). Kafka's transactions write concurrently, and their reads
 * are not a snapshot. So the order of two writes, and a write that a read has missed, are not dependencies.
 *
 * <p>The search uses reads alone, then also the order of each process, and then also real time. There is one finding
 * for each strongly connected component, with a short cycle as evidence. A component is not reported again when further
 * edges extend it.
 */
public final class TransactionCycles {
    /** Maximum number of steps to describe. Further steps are only counted. */
    private static final int MAX_DESCRIBED_STEPS = 8;

    private final PartitionCheck.Scope scope;
    private final HistoryIndex history;
    private final Transactions transactions;
    private final Dependencies dependencies;
    private final BitSet reported = new BitSet();

    private TransactionCycles(PartitionCheck.Scope scope) {
        this.scope = scope;
        this.history = scope.history();
        this.transactions = history.transactions();
        this.dependencies = new Dependencies(history, scope.reportedRecords());
    }

    /** Reports all cycles, ignoring the reads that already have a finding. */
    public static void check(PartitionCheck.Scope scope, Report report) {
        if (scope.history().transactions().reads() == 0) {
            return;
        }
        TransactionCycles cycles = new TransactionCycles(scope);
        cycles.dependencies.addReads();
        cycles.reportNew(AnomalyKind.G1C, report);
        cycles.dependencies.addProcessOrder();
        cycles.reportNew(AnomalyKind.G1C_PROCESS, report);
        cycles.dependencies.addRealTimeOrder();
        cycles.reportNew(AnomalyKind.G1C_REALTIME, report);
    }

    private void reportNew(AnomalyKind kind, Report report) {
        for (int[] component : dependencies.graph().components()) {
            if (IntStream.of(component).noneMatch(reported::get)) {
                report.add(anomaly(kind, dependencies.graph().shortCycle(component)));
            }
            IntStream.of(component).forEach(reported::set);
        }
    }

    /** Locates a cycle at its first read. It has one, because all other edges lead to a later invocation. */
    private Anomaly anomaly(AnomalyKind kind, List<Step> cycle) {
        int read = cycle.stream()
                .mapToInt(Step::label)
                .filter(label -> label >= 0)
                .findFirst()
                .orElseThrow();
        PartitionCheck partition = scope.partition(transactions.readPartition(read));
        int row = transactions.readRow(read);
        List<Step> described = cycle.subList(0, Math.min(cycle.size(), MAX_DESCRIBED_STEPS));
        int omitted = cycle.size() - described.size();
        return partition.anomaly(
                kind,
                Visibility.precommittedRead(history.contract()),
                partition.records().offset(row),
                row,
                () -> cycle.size() + " operations form a dependency cycle: "
                        + described.stream().map(this::describe).collect(Collectors.joining("; "))
                        + (omitted > 0 ? "; and " + omitted + " more steps" : ""),
                described.stream().flatMapToLong(this::events).toArray());
    }

    private LongStream events(Step step) {
        long finished = step.label() == Dependencies.REALTIME ? dependencies.finishedAt(step.from()) : Records.NONE;
        return LongStream.of(transactions.invoked(step.from()), transactions.completed(step.from()), finished);
    }

    private String describe(Step step) {
        String from = name(step.from());
        String to = name(step.to());
        return switch (step.label()) {
            case Dependencies.PROCESS -> from + " finished before the same process started " + to;
            case Dependencies.REALTIME ->
                from + (seenFirst(step.from()) ? " had been read" : " had finished") + " (event "
                        + dependencies.finishedAt(step.from()) + ") when " + to + " started";
            default -> from + " wrote " + record(step.label()) + ", which " + to + " read";
        };
    }

    private boolean seenFirst(int operation) {
        return transactions.completed(operation) != dependencies.finishedAt(operation)
                && !transactions.single(operation);
    }

    private String name(int operation) {
        return (transactions.single(operation) ? "the send of " : "the transaction of ")
                + history.clients().producer(transactions.process(operation)) + " (event "
                + transactions.invoked(operation) + ")";
    }

    private String record(int read) {
        PartitionCheck partition = scope.partition(transactions.readPartition(read));
        int row = transactions.readRow(read);
        return "value " + partition.value(row) + " at offset "
                + partition.records().offset(row) + " of " + partition.name();
    }
}
