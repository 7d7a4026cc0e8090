package io.sunder.histories.check.transaction;

import static io.sunder.histories.check.graph.Graph.EdgeKind.PROCESS;
import static io.sunder.histories.check.graph.Graph.EdgeKind.REALTIME;
import static io.sunder.histories.check.graph.Graph.EdgeKind.RW;
import static io.sunder.histories.check.graph.Graph.EdgeKind.WR;
import static io.sunder.histories.check.graph.Graph.EdgeKind.WW;

import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.graph.CycleFinder;
import io.sunder.histories.check.graph.CycleFinder.CycleStep;
import io.sunder.histories.check.graph.Graph;
import io.sunder.histories.check.graph.Graph.Components;
import io.sunder.histories.check.graph.Graph.EdgeKind;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.transaction.Dependencies.RecordRef;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Detects dependency cycles among transactions: {@code G0}, {@code G1c}, {@code G-single} and {@code G2}, each also as
 * {@code -process} and {@code -realtime} (Adya, "Weak consistency", 1999; {@link Dependencies} defines the edges).
 * There is one finding per strongly connected component, with a short cycle as evidence.
 *
 * <p>The search first uses all edges; if that graph has no component, there is no cycle. Otherwise it tries one edge
 * set after another, most severe first: wr alone, with process edges, and with real-time edges; then ww, ww and wr, and
 * those with rw; then the last three with process edges, and with real-time edges. A reported component is not reported
 * again when a larger edge set extends it.
 */
public final class TransactionCycles {
    private static final int ALL_EDGES = EdgeKind.set(WW, WR, PROCESS, REALTIME, RW);

    private static final List<Integer> EDGE_SETS = List.of(
            EdgeKind.set(WR),
            EdgeKind.set(WR, PROCESS),
            EdgeKind.set(WR, PROCESS, REALTIME),
            EdgeKind.set(WW),
            EdgeKind.set(WW, WR),
            EdgeKind.set(WW, WR, RW),
            EdgeKind.set(WW, PROCESS),
            EdgeKind.set(WW, WR, PROCESS),
            EdgeKind.set(WW, WR, RW, PROCESS),
            EdgeKind.set(WW, PROCESS, REALTIME),
            EdgeKind.set(WW, WR, PROCESS, REALTIME),
            ALL_EDGES);

    /** Maximum number of cycle steps to describe. Further steps are only counted. */
    private static final int MAX_DESCRIBED_STEPS = 8;

    private final HistoryIndex history;

    private final Transactions transactions;
    private final Dependencies dependencies;
    private final Graph graph;
    private final Report report;
    private final BitSet reported = new BitSet();

    private TransactionCycles(PartitionCheck.Scope scope, Dependencies dependencies, Report report) {
        this.history = scope.history();

        this.transactions = history.transactions();
        this.dependencies = dependencies;
        this.graph = dependencies.graph();
        this.report = report;
    }

    /** Finds and reports all cycles, ignoring the records of each partition that already have a finding. */
    public static void check(PartitionCheck.Scope scope, Report report) {
        new TransactionCycles(scope, new Dependencies(scope.history(), scope.reportedRecords()), report).check();
    }

    private void check() {
        BitSet all = new BitSet(graph.nodes());
        all.set(0, graph.nodes());
        BitSet cyclic = new BitSet(graph.nodes());
        for (int[] component : Components.of(graph, ALL_EDGES, all)) {
            for (int node : component) {
                cyclic.set(node);
            }
        }
        if (cyclic.isEmpty()) {
            return;
        }
        CycleFinder finder = new CycleFinder(graph);
        for (int kinds : EDGE_SETS) {
            for (int[] component : Components.of(graph, kinds, cyclic)) {
                component(component, kinds, finder);
            }
        }
    }

    private void component(int[] component, int kinds, CycleFinder finder) {
        boolean alreadyReported = false;
        for (int node : component) {
            alreadyReported |= reported.get(node);
        }
        for (int node : component) {
            reported.set(node);
        }
        if (!alreadyReported) {
            found(cycle(component, kinds, finder));
        }
    }

    private static List<CycleStep> cycle(int[] component, int kinds, CycleFinder finder) {
        if (RW.in(kinds)) {
            int others = kinds & ~EdgeKind.set(RW);
            return finder.shortestWithOne(RW, component, others).orElseGet(() -> finder.shortest(component, kinds));
        }
        return finder.shortest(component, kinds);
    }

    /**
     * Classifies and reports a cycle. Kafka guarantees only that uncommitted records are invisible: transactions write
     * concurrently, and their reads are not a snapshot. Only a cycle without ww and rw edges is therefore a violation,
     * because each read of a committed record implies that one commit preceded another.
     */
    private void found(List<CycleStep> cycle) {
        long misses = cycle.stream().filter(step -> step.kind() == RW).count();
        Optional<String> noteReason = misses > 0
                ? Optional.of(
                        "a transaction does not read from a snapshot: a poll returns an arbitrary prefix of each log")
                : has(cycle, WW)
                        ? Optional.of("writes of transactions are not isolated: their records may interleave in a log")
                        : Optional.empty();
        Judgement ruling =
                noteReason.isPresent() ? new Note(noteReason) : Visibility.precommittedRead(history.contract());
        report.add(anomaly(kind(cycle, misses), ruling, cycle));
    }

    private static boolean has(List<CycleStep> cycle, EdgeKind kind) {
        return cycle.stream().anyMatch(step -> step.kind() == kind);
    }

    private static AnomalyKind kind(List<CycleStep> cycle, long misses) {
        boolean realtime = has(cycle, REALTIME);
        boolean process = has(cycle, PROCESS);
        if (misses > 1) {
            return pick(realtime, process, AnomalyKind.G2, AnomalyKind.G2_PROCESS, AnomalyKind.G2_REALTIME);
        }
        if (misses == 1) {
            return pick(
                    realtime,
                    process,
                    AnomalyKind.G_SINGLE,
                    AnomalyKind.G_SINGLE_PROCESS,
                    AnomalyKind.G_SINGLE_REALTIME);
        }
        return has(cycle, WR)
                ? pick(realtime, process, AnomalyKind.G1C, AnomalyKind.G1C_PROCESS, AnomalyKind.G1C_REALTIME)
                : pick(realtime, process, AnomalyKind.G0, AnomalyKind.G0_PROCESS, AnomalyKind.G0_REALTIME);
    }

    private static AnomalyKind pick(
            boolean realtime, boolean process, AnomalyKind plain, AnomalyKind ofProcess, AnomalyKind ofRealtime) {
        return realtime ? ofRealtime : process ? ofProcess : plain;
    }

    /** Builds the example for a cycle, located at the first record in it. */
    private Anomaly anomaly(AnomalyKind kind, Judgement ruling, List<CycleStep> cycle) {
        RecordRef place = cycle.stream()
                .filter(step -> step.kind() != EdgeKind.PROCESS && step.kind() != EdgeKind.REALTIME)
                .findFirst()
                .map(this::place)
                .orElseThrow(
                        () -> new IllegalStateException("the cycle has only process and real-time edges: " + cycle));
        PartitionIndex partition = history.partition(place.partition());
        long offset = partition.records().offset(place.row());
        List<Long> events = events(cycle);
        return Anomaly.of(
                        kind,
                        ruling,
                        partition.name(),
                        () -> describeCycle(cycle),
                        events.stream().mapToLong(Long::longValue).toArray())
                .at(offset, offset)
                .withValue(Optional.of(new Anomaly.Value(value(place), OptionalLong.empty())))
                .withContext(events.get(0), events.get(events.size() - 1));
    }

    private RecordRef place(CycleStep step) {
        return step.kind() == EdgeKind.WW ? dependencies.version(step.label()) : dependencies.read(step.label());
    }

    private List<Long> events(List<CycleStep> cycle) {
        TreeSet<Long> events = new TreeSet<>();
        for (CycleStep step : cycle.subList(0, Math.min(cycle.size(), MAX_DESCRIBED_STEPS))) {
            events.add(transactions.invoked(step.from()));
            if (transactions.completed(step.from()) != Records.NONE) {
                events.add(transactions.completed(step.from()));
            }
            if (step.kind() == EdgeKind.REALTIME) {
                events.add(dependencies.finishedAt(step.from()));
            }
        }
        return List.copyOf(events);
    }

    private String describeCycle(List<CycleStep> cycle) {
        List<String> descriptions = new ArrayList<>();
        for (CycleStep step : cycle.subList(0, Math.min(cycle.size(), MAX_DESCRIBED_STEPS))) {
            descriptions.add(describe(step));
        }
        if (cycle.size() > MAX_DESCRIBED_STEPS) {
            descriptions.add("and " + (cycle.size() - MAX_DESCRIBED_STEPS) + " more steps");
        }
        return cycle.size() + " operations form a dependency cycle: " + String.join("; ", descriptions);
    }

    private String describe(CycleStep step) {
        String from = name(step.from());
        String to = name(step.to());
        return switch (step.kind()) {
            case WW ->
                from + " wrote " + record(dependencies.version(step.label())) + ", and then " + to + " wrote "
                        + record(dependencies.nextVersion(step.label()));
            case WR -> from + " wrote " + record(dependencies.read(step.label())) + ", which " + to + " read";
            case PROCESS -> from + " finished before the same process started " + to;
            case REALTIME ->
                from + (seenFirst(step.from()) ? " had been read" : " had finished") + " (event "
                        + dependencies.finishedAt(step.from()) + ") when " + to + " started";
            case RW ->
                from + " read up to " + record(dependencies.read(step.label())) + ", so it missed "
                        + record(dependencies.missed(step.label())) + ", which " + to + " wrote";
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

    private String record(RecordRef place) {
        PartitionIndex partition = history.partition(place.partition());
        return "value " + value(place) + " at offset " + partition.records().offset(place.row()) + " of "
                + partition.name();
    }

    private RecordValue value(RecordRef place) {
        long id = history.partition(place.partition()).records().value(place.row());
        return new RecordValue(history.values().text(id), history.values().isInteger(id));
    }
}
