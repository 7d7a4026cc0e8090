package io.sunder.harness.report;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.WordWrap;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.TargetText;
import io.sunder.histories.history.event.ApplicationObservation.InstanceState;
import io.sunder.histories.history.event.ApplicationObservation.OfInstance;
import io.sunder.histories.history.event.ExitCause;
import io.sunder.histories.history.event.FaultEvent.Wording;
import io.sunder.histories.history.event.QuorumEvent;
import io.sunder.histories.history.event.StepEvent;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.Outage;
import io.sunder.histories.verdict.OutageText;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells what happened in a run: the faults and their heals, what Kafka did, and the outages. All times are those of the
 * history. A long timeline is summarized: first similar changes share a line, then the changes between two faults are
 * only counted unless they surround the first finding, and at last only the lines that lead up to the first finding
 * remain. Of many outages, the longest remain.
 */
public final class TerminalTimeline {
    static final int MAX_ENTRIES = 24;
    static final int MAX_OUTAGES = 6;

    private static final int MAX_INITIAL_PARTITIONS = 3;
    private static final int ENTRIES_AFTER_FINDING = 6;
    private static final int TEXT_COLUMN = 17;

    /** Changes that begin within this time may share a line. */
    private static final long TOGETHER_NANOS = 1_000_000_000;

    /** An outage begins with the last success, which may precede the fault that ends the successes by this much. */
    private static final long BEFORE_FAULT_NANOS = 250_000_000;

    /** The origin of an entry. */
    enum Label {
        FAULT(Colour.YELLOW),
        HEAL(Colour.GREEN),
        WAIT(Colour.RED),
        OUTAGE(Colour.RED),
        KAFKA(Colour.PLAIN),
        APP(Colour.PLAIN),
        NONE(Colour.PLAIN);

        private final Colour colour;

        Label(Colour colour) {
            this.colour = colour;
        }
    }

    /** One sentence, with its time in nanoseconds since the start of the history. */
    record Entry(long nanos, Label label, String text) {}

    private final HistoryIndex history;
    private final ClusterTimeline cluster;

    /** The entries other than the changes in replication. They are never merged. */
    private final List<Entry> events = new ArrayList<>();

    private final List<ReplicationChange> changes;

    /** The names that the scenario has given to single nodes, by target. */
    private final Map<String, String> names = new HashMap<>();

    TerminalTimeline(HistoryIndex history) {
        this(history, ReplicationChange.all(history));
    }

    /** Creates a timeline with only some of the changes in replication. */
    TerminalTimeline(HistoryIndex history, List<ReplicationChange> changes) {
        this.history = history;
        this.cluster = history.cluster();
        this.changes = changes;
        history.faults().all().forEach(this::addFault);
        history.faults().notes().steps().forEach(this::addStep);
        addExits();
        addActiveControllers();
        if (!events.isEmpty() || !changes.isEmpty()) {
            addFirstLeaders();
        }
    }

    /** Prints the timeline after an empty line, unless nothing happened. A verbose console gets all entries. */
    public static void print(HistoryIndex history, Verdict verdict, Console console) {
        TerminalTimeline timeline = new TerminalTimeline(history);
        List<Entry> entries = console.isVerbose() ? timeline.complete() : timeline.summarized(firstFinding(verdict));
        List<Entry> outages =
                timeline.outages(verdict.outages(), console.isVerbose() ? Integer.MAX_VALUE : MAX_OUTAGES);
        if (!entries.isEmpty() || !outages.isEmpty()) {
            console.print("");
        }
        timeline.print(Stream.concat(entries.stream(), outages.stream()).toList(), console.width(), console::print);
    }

    /**
     * Prints entries by time. Nodes have the scenario's names, but a name is not repeated where that would take another
     * row.
     */
    void print(List<Entry> entries, int width, Consumer<Console.ScreenLine> out) {
        Set<String> given = new HashSet<>();
        for (Entry entry :
                entries.stream().sorted(Comparator.comparingLong(Entry::nanos)).toList()) {
            // The description of a wait has the names.
            String named = entry.label == Label.WAIT ? entry.text : TargetText.named(entry.text, names);
            List<String> used = names.values().stream()
                    .filter(name -> named.contains("(" + name + ")"))
                    .toList();
            List<String> rows = rows(entry, named, width);
            List<String> plain = rows(entry, entry.text, width);
            boolean isNew = given.addAll(used);
            ((isNew || rows.size() == plain.size()) ? rows : plain)
                    .forEach(row -> out.accept(entry.label.colour.of(row)));
        }
    }

    private static List<String> rows(Entry entry, String text, int width) {
        String label = entry.label == Label.NONE ? "..." : entry.label.name().toLowerCase(Locale.ROOT);
        String line = String.format(Locale.ROOT, "%8s  %-6s %s", Extent.seconds(entry.nanos), label, text);
        return WordWrap.lines(Printable.line(line), width, TEXT_COLUMN);
    }

    /** Returns an entry for each of the longest groups of outages, and one for all others. */
    List<Entry> outages(List<Outage> outages, int limit) {
        List<OutageText.Group> groups = new ArrayList<>(OutageText.grouped(outages));
        groups.sort(Comparator.comparingLong(group -> -group.longest().ms()));
        List<Entry> entries = new ArrayList<>();
        groups.stream()
                .limit(limit)
                .forEach(group -> entries.add(new Entry(outageNanos(group.fromMs()), Label.OUTAGE, group.describe())));
        if (groups.size() > limit) {
            List<OutageText.Group> others = groups.subList(limit, groups.size());
            long firstMs =
                    others.stream().mapToLong(OutageText.Group::fromMs).min().orElseThrow();
            entries.add(new Entry(
                    outageNanos(firstMs),
                    Label.NONE,
                    counted(others.size(), "more outage") + " from here on, of up to "
                            + FaultImpact.time(
                                    (double) others.getFirst().longest().ms()) + "; --verbose shows all"));
        }
        entries.sort(Comparator.comparingLong(Entry::nanos));
        return entries;
    }

    /** Returns the time at which an outage is listed: its start, or that of a fault which follows at once. */
    long outageNanos(long fromMs) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(fromMs);
        return events.stream()
                .filter(event -> event.label == Label.FAULT)
                .mapToLong(Entry::nanos)
                .filter(fault -> fault >= nanos && fault - nanos <= BEFORE_FAULT_NANOS)
                .max()
                .orElse(nanos);
    }

    /** Returns when the leading finding came about, if that is known. */
    private static OptionalLong firstFinding(Verdict verdict) {
        return verdict.leading().stream()
                .flatMap(found -> found.extents().stream())
                .mapToLong(extent -> extent.causes().stream()
                        .mapToLong(Extent.Cause::timeNanos)
                        .min()
                        .orElse(extent.toNanos()))
                .min();
    }

    private void addFault(RecordedFault fault) {
        Wording wording = history.faults().wording(fault);
        if (fault.targets().isEmpty() && fault.witness().isEmpty()) {
            String reason =
                    fault.problem().or(() -> history.faults().note(fault)).orElse("no effect was seen");
            events.add(new Entry(fault.beginTime(), Label.FAULT, fault.describe() + " is skipped: " + reason));
            return;
        }
        String outcome = fault.problem()
                .map(problem -> " (" + problem + ")")
                .orElse(fault.witness().isPresent() ? "" : " (no effect was seen)");
        events.add(new Entry(fault.beginTime(), Label.FAULT, wording.injected() + outcome));
        if (fault.problem().isEmpty()) {
            fault.endTime()
                    .ifPresent(end -> wording.healed().ifPresent(text -> events.add(new Entry(end, Label.HEAL, text))));
        }
    }

    /** A wait that ended as planned needs no entry, because the timeline shows what it has waited for. */
    private void addStep(long event, StepEvent step) {
        if (step instanceof StepEvent.NameBound bound && bound.nodes().size() == 1) {
            names.put(bound.nodes().get(0), bound.name());
        } else if (step instanceof StepEvent.Waited wait && !wait.reached()) {
            events.add(new Entry(history.times().time(event), Label.WAIT, wait.description()));
        }
    }

    /** Adds the exits that Sunder did not cause. */
    private void addExits() {
        for (Exit exit : cluster.incarnations().exits()) {
            if (exit.cause() != ExitCause.HARNESS) {
                String how = exit.cause() == ExitCause.SELF
                        ? " exits by itself"
                        : " exits: " + exit.cause().description();
                addKafka(exit.exitedEvent(), TargetText.list(List.of(exit.name())) + how);
            }
        }
        cluster.application(OfInstance.class).stream()
                .filter(change -> change.value().state() == InstanceState.EXITED)
                .forEach(exit -> events.add(
                        new Entry(exit.timeNanos(), Label.APP, exit.value().describe())));
    }

    private void addActiveControllers() {
        int active = ObservedState.NO_LEADER;
        for (Map.Entry<Long, QuorumEvent> event : cluster.quorum().entrySet()) {
            if (event.getValue() instanceof QuorumEvent.LeaderVoterSet leader && leader.controller() != active) {
                if (active != ObservedState.NO_LEADER) {
                    addKafka(event.getKey(), "controller " + leader.controller() + " becomes the active controller");
                }
                active = leader.controller();
            }
        }
    }

    private void addKafka(long event, String text) {
        events.add(new Entry(history.times().time(event), Label.KAFKA, text));
    }

    /** Says who led at the start, so that the reader knows the roles of the faults' targets. */
    private void addFirstLeaders() {
        long firstReport = cluster.partitions().stream()
                .flatMap(partition -> cluster.partition(partition).phases().stream())
                .mapToLong(Phase::observedNanos)
                .min()
                .orElse(0);
        long firstEvent = events.stream().mapToLong(Entry::nanos).min().orElse(Long.MAX_VALUE);
        // A partition that is reported later may have been added by a fault.
        long start = Math.max(firstReport, firstEvent);
        List<String> leaders = new ArrayList<>();
        for (String partition : cluster.partitions()) {
            cluster.partition(partition).phases().stream()
                    .limit(1)
                    .filter(first -> first.observedNanos() <= start)
                    .map(Phase::state)
                    .filter(ObservedState::hasLeader)
                    .forEach(first -> leaders.add("broker " + first.leader() + " leads " + partition));
        }
        if (!leaders.isEmpty() && leaders.size() <= MAX_INITIAL_PARTITIONS) {
            events.add(0, new Entry(0, Label.KAFKA, String.join(", ", leaders)));
        }
    }

    /** Returns all entries, by time. */
    List<Entry> complete() {
        return withEvents(periods(List.of()).stream()
                .map(period -> merged(period, ReplicationChange::readsLike))
                .toList());
    }

    /** Returns at most {@link #MAX_ENTRIES} entries, and one for each omission, by time. */
    List<Entry> summarized(OptionalLong findingNanos) {
        List<Entry> complete = complete();
        if (complete.size() <= MAX_ENTRIES) {
            return complete;
        }
        long finding = findingNanos.orElse(-2 * TOGETHER_NANOS);
        List<List<ReplicationChange>> periods = periods(List.of(finding - TOGETHER_NANOS, finding + TOGETHER_NANOS));
        List<List<Entry>> texts = new ArrayList<>();
        periods.forEach(period -> texts.add(merged(period, (one, other) -> one.type() == other.type())));
        List<Integer> longestFirst = IntStream.range(0, periods.size())
                .filter(i -> texts.get(i).size() > 1)
                .filter(i -> Math.abs(periods.get(i).get(0).nanos() - finding) >= TOGETHER_NANOS)
                .boxed()
                .sorted(Comparator.comparingInt(i -> -texts.get(i).size()))
                .toList();
        int excess = withEvents(texts).size() - MAX_ENTRIES;
        for (int i : longestFirst) {
            if (excess > 0) {
                excess -= texts.set(i, List.of(counts(periods.get(i)))).size() - 1;
            }
        }
        List<Entry> entries = withEvents(texts);
        return excerpt(
                entries,
                (int) entries.stream().filter(entry -> entry.nanos <= finding).count() + ENTRIES_AFTER_FINDING);
    }

    /** Keeps the entries that precede a position, and says how many others there are. */
    private static List<Entry> excerpt(List<Entry> entries, int position) {
        int end = Math.min(entries.size(), Math.max(MAX_ENTRIES, position));
        int start = Math.max(0, end - MAX_ENTRIES);
        List<Entry> kept = new ArrayList<>(entries.subList(start, end));
        if (start > 0) {
            kept.add(0, omission(entries.subList(0, start)));
        }
        if (end < entries.size()) {
            kept.add(omission(entries.subList(end, entries.size())));
        }
        return kept;
    }

    private static Entry omission(List<Entry> omitted) {
        long faults =
                omitted.stream().filter(entry -> entry.label == Label.FAULT).count();
        return new Entry(
                omitted.get(0).nanos,
                Label.NONE,
                counted(omitted.size(), "more line") + (faults == 0 ? "" : ", with " + counted(faults, "fault"))
                        + "; --verbose shows all");
    }

    /** Merges each change into a recent one that it fits, unless another change of its partition lies in between. */
    private static List<Entry> merged(
            List<ReplicationChange> period, BiPredicate<ReplicationChange, ReplicationChange> fits) {
        List<ReplicationChange> merged = new ArrayList<>();
        for (ReplicationChange change : period) {
            int i = merged.size() - 1;
            while (i >= 0
                    && !fits.test(merged.get(i), change)
                    && Collections.disjoint(merged.get(i).partitions(), change.partitions())) {
                i--;
            }
            if (i >= 0
                    && fits.test(merged.get(i), change)
                    && change.nanos() - merged.get(i).nanos() <= TOGETHER_NANOS) {
                merged.set(i, merged.get(i).and(change));
            } else {
                merged.add(change);
            }
        }
        return merged.stream()
                .map(change -> new Entry(change.nanos(), Label.KAFKA, change.describe()))
                .toList();
    }

    /** Returns an entry such as {@code 12 elections and 30 ISR changes, until 9.2 s}. */
    private static Entry counts(List<ReplicationChange> period) {
        List<String> parts = new ArrayList<>();
        period.stream()
                .map(ReplicationChange::type)
                .sorted()
                .collect(Collectors.groupingBy(ReplicationChange.Type::noun, LinkedHashMap::new, Collectors.counting()))
                .forEach((noun, count) -> parts.add(counted(count, noun)));
        String until = ", until " + Extent.seconds(period.getLast().nanos());
        return new Entry(period.get(0).nanos(), Label.KAFKA, TargetText.joined(parts) + until);
    }

    /** Splits the changes at the events, and at some further times. No period is empty. */
    private List<List<ReplicationChange>> periods(List<Long> furtherNanos) {
        TreeSet<Long> starts = new TreeSet<>(furtherNanos);
        starts.add(Long.MIN_VALUE);
        events.forEach(event -> starts.add(event.nanos));
        return List.copyOf(changes.stream()
                .collect(Collectors.groupingBy(
                        change -> starts.floor(change.nanos()), TreeMap::new, Collectors.toList()))
                .values());
    }

    private List<Entry> withEvents(List<List<Entry>> ofChanges) {
        return Stream.concat(events.stream(), ofChanges.stream().flatMap(List::stream))
                .sorted(Comparator.comparingLong(Entry::nanos))
                .toList();
    }
}
