package io.sunder.histories.check;

import static io.sunder.histories.check.Graph.EdgeKind.PROCESS;
import static io.sunder.histories.check.Graph.EdgeKind.REALTIME;
import static io.sunder.histories.check.Graph.EdgeKind.RW;
import static io.sunder.histories.check.Graph.EdgeKind.WR;
import static io.sunder.histories.check.Graph.EdgeKind.WW;

import io.sunder.histories.check.CycleFinder.CycleStep;
import io.sunder.histories.check.Dependencies.Place;
import io.sunder.histories.check.Graph.Components;
import io.sunder.histories.check.Graph.EdgeKind;
import io.sunder.histories.check.KeyFindings.AnomalyEvidence;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * {@code G0}, {@code G1c}, {@code G-single} and {@code G2}, each also {@code -process} and {@code -realtime}: transactions
 * that came before one another in a cycle (Adya, "Weak consistency", 1999; the edges are those of {@link Dependencies}).
 * One finding per strongly connected component, with a short cycle of it as evidence.
 *
 * <p>First all edges are taken together: without a component then, there is none at all. Else one set of edges after the
 * other is searched, the gravest first: reads alone, with the order of processes, with real time; then writes, then both,
 * then with missed writes, and the same with processes and with time. A component in which something was found is not
 * reported again when a larger set of edges makes it larger.
 */
final class TransactionCycles {
    private static final int EVERYTHING = EdgeKind.set(WW, WR, PROCESS, REALTIME, RW);

    private static final List<Integer> SETS = List.of(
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
            EVERYTHING);

    /** More steps than this are counted only. */
    private static final int MOST_TOLD = 8;

    private final HistoryIndex history;
    private final ClusterContext cluster;
    private final Transactions transactions;
    private final Dependencies dependencies;
    private final Graph graph;
    private final Report report;
    private final BitSet reported = new BitSet();

    private TransactionCycles(KeyCheck.Scope scope, Dependencies dependencies, Report report) {
        this.history = scope.history();
        this.cluster = scope.cluster();
        this.transactions = history.transactions();
        this.dependencies = dependencies;
        this.graph = dependencies.graph();
        this.report = report;
    }

    /** @param explained for each key which records have a finding already */
    static void check(KeyCheck.Scope scope, List<Explained> explained, Report report) {
        new TransactionCycles(scope, new Dependencies(scope.history(), explained), report).check();
    }

    private void check() {
        BitSet all = new BitSet(graph.nodes());
        all.set(0, graph.nodes());
        BitSet cyclic = new BitSet(graph.nodes());
        for (int[] component : Components.of(graph, EVERYTHING, all)) {
            for (int node : component) {
                cyclic.set(node);
            }
        }
        if (cyclic.isEmpty()) {
            return;
        }
        CycleFinder finder = new CycleFinder(graph);
        for (int kinds : SETS) {
            for (int[] component : Components.of(graph, kinds, cyclic)) {
                component(component, kinds, finder);
            }
        }
    }

    private void component(int[] component, int kinds, CycleFinder finder) {
        boolean known = false;
        for (int node : component) {
            known |= reported.get(node);
        }
        for (int node : component) {
            reported.set(node);
        }
        if (!known) {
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
     * Kafka isolates the reading of a transaction's records and nothing else: a transaction writes while others do, and what it
     * reads is no snapshot. So only a cycle of reads of committed records is wrong, since each of them says that one commit came
     * before another.
     */
    private void found(List<CycleStep> cycle) {
        long misses = cycle.stream().filter(step -> step.kind() == RW).count();
        Optional<String> innocent = misses > 0
                ? Optional.of("a transaction's reads are no snapshot: a poll hands out some prefix of each log")
                : has(cycle, WW)
                        ? Optional.of("transactions are not isolated in writing: their records may alternate in a log")
                        : Optional.empty();
        Optional<String> clause = innocent.or(() -> Allowances.precommittedRead(history.contract()));
        AnomalyClass anomalyClass = innocent.isPresent()
                ? AnomalyClass.NOTE
                : clause.isPresent() ? AnomalyClass.ALLOWED : AnomalyClass.VIOLATION;
        AnomalyExample example = example(cycle, clause);
        report.add(kind(cycle, misses), anomalyClass, example.key(), () -> example);
        report.place(
                kind(cycle, misses),
                anomalyClass,
                example.key(),
                () -> new AnomalyEvidence(
                        example.offset().orElse(Event.UNKNOWN_OFFSET),
                        OptionalLong.empty(),
                        example.events(),
                        0,
                        0,
                        "",
                        example.offset().orElse(Event.UNKNOWN_OFFSET)));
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

    /** The example stands at the first record that the cycle names. */
    AnomalyExample example(List<CycleStep> cycle, Optional<String> clause) {
        Place place = cycle.stream()
                .filter(step -> step.kind() != EdgeKind.PROCESS && step.kind() != EdgeKind.REALTIME)
                .findFirst()
                .map(this::place)
                .orElseThrow(() -> new IllegalStateException("a cycle of order in time alone: " + cycle));
        KeyIndex key = history.key(place.key());
        long offset = key.records().offset(place.row());
        List<Long> events = events(cycle);
        return new AnomalyExample(
                key.name(),
                offset == Event.UNKNOWN_OFFSET ? OptionalLong.empty() : OptionalLong.of(offset),
                Optional.of(value(place)),
                events,
                sentence(cycle),
                clause,
                cluster.around(key.name(), events.get(0), events.get(events.size() - 1)));
    }

    private Place place(CycleStep step) {
        return step.kind() == EdgeKind.WW ? dependencies.version(step.label()) : dependencies.read(step.label());
    }

    private List<Long> events(List<CycleStep> cycle) {
        TreeSet<Long> events = new TreeSet<>();
        for (CycleStep step : cycle.subList(0, Math.min(cycle.size(), MOST_TOLD))) {
            events.add(transactions.invoked(step.from()));
            if (transactions.completed(step.from()) != Records.NONE) {
                events.add(transactions.completed(step.from()));
            }
            if (step.kind() == EdgeKind.REALTIME) {
                events.add(dependencies.over(step.from()));
            }
        }
        return List.copyOf(events);
    }

    private String sentence(List<CycleStep> cycle) {
        List<String> told = new ArrayList<>();
        for (CycleStep step : cycle.subList(0, Math.min(cycle.size(), MOST_TOLD))) {
            told.add(words(step));
        }
        if (cycle.size() > MOST_TOLD) {
            told.add("and so on, " + (cycle.size() - MOST_TOLD) + " steps more");
        }
        return cycle.size() + " operations came before one another in a cycle: " + String.join("; ", told);
    }

    private String words(CycleStep step) {
        String from = name(step.from());
        String to = name(step.to());
        return switch (step.kind()) {
            case WW ->
                from + " wrote " + record(dependencies.version(step.label())) + ", and then " + to + " wrote "
                        + record(dependencies.nextVersion(step.label()));
            case WR -> from + " wrote " + record(dependencies.read(step.label())) + ", which " + to + " read";
            case PROCESS -> from + " was over when the same process began " + to;
            case REALTIME ->
                from + (seenFirst(step.from()) ? " had been read" : " was over") + " (event "
                        + dependencies.over(step.from()) + ") when " + to + " began";
            case RW ->
                from + " read up to " + record(dependencies.read(step.label())) + ", so that it missed "
                        + record(dependencies.missed(step.label())) + ", which " + to + " wrote";
        };
    }

    private boolean seenFirst(int operation) {
        return transactions.completed(operation) != dependencies.over(operation) && !transactions.single(operation);
    }

    private String name(int operation) {
        return (transactions.single(operation) ? "the send of process " : "the transaction of process ")
                + transactions.process(operation) + " (event " + transactions.invoked(operation) + ")";
    }

    private String record(Place place) {
        KeyIndex key = history.key(place.key());
        return "value " + value(place) + " at offset " + key.records().offset(place.row()) + " of " + key.name();
    }

    private RecordValue value(Place place) {
        long id = history.key(place.key()).records().value(place.row());
        return new RecordValue(history.values().text(id), history.values().isInteger(id));
    }
}
