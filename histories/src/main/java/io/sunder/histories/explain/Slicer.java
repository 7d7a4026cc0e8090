package io.sunder.histories.explain;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.explain.Selection.SliceOperation;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.Verdict;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Extracts a slice: a small history that reproduces one finding. The first attempt contains only the finding's proof.
 * If that does not reproduce the finding, the slice grows in steps: all records of the referenced polls, then values
 * that were read but never sent, then all operations near the finding's events. The operations added last are then
 * minimized.
 */
public final class Slicer {
    /** The successive distances from the finding's events, in events, within which operations are added. */
    private static final long[] WINDOWS = {100, 2_000, 40_000};

    private static final int MAX_TESTS = 200;

    private final Path history;
    private final Path slice;
    private final CheckedHistory original;
    private final HistoryIndex historyIndex;
    private final Finding finding;

    private Slicer(Path history, Path slice, CheckedHistory original, Finding finding) {
        this.history = history;
        this.slice = slice;
        this.original = original;
        this.historyIndex = original.history();
        this.finding = finding;
    }

    /** The contents of a candidate slice. */
    private record Parts(
            Proof proof, List<SliceOperation> fixed, List<SliceOperation> extra, LongArrayList contextEvents) {}

    /**
     * Extracts a slice and writes it to a file.
     *
     * @param requirements what to check in addition to the requirements of the header; the slice records both
     * @param slice the output file ({@code .jsonl}, {@code .jsonl.gz} or {@code .jsonl.zst}); an existing file is
     *     replaced
     * @throws SliceException if there is no such finding, or no small slice reproduces it
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     * @throws IOException if the slice cannot be written
     */
    public static HistorySlice cut(Path history, Requirements requirements, FindingChoice choice, Path slice)
            throws IOException {
        HistoryIndex index = HistoryIndex.of(HistorySource.of(history).requiring(requirements));
        CheckedHistory original = HistoryCheck.examine(history, index, choice::matches);
        // A candidate can show violations that the history does not have, so only the result gets the slice's name.
        Path candidate = slice.resolveSibling("candidate-" + UUID.randomUUID() + "-" + slice.getFileName());
        Slicer slicer = new Slicer(history, candidate, original, chosen(original, choice));
        Finding reproduced;
        try {
            reproduced = slicer.cut();
            Files.move(candidate, slice, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(candidate);
        }
        return new HistorySlice(
                slicer.finding,
                reproduced,
                HistoryCheck.check(HistorySource.of(slice).requiring(requirements)),
                original.verdict().events(),
                Files.size(slice),
                Files.size(history));
    }

    private static Finding chosen(CheckedHistory original, FindingChoice choice) {
        List<Finding> candidates = new ArrayList<>(original.matches());
        if (candidates.removeIf(found -> found.kind().isInvariant()) && candidates.isEmpty()) {
            throw new SliceException(
                    "a slice has no protocol trace, so it cannot reproduce a broken invariant; use 'sunder explain'",
                    false);
        }
        candidates.sort(FindingChoice.ORDER);
        if (candidates.size() < choice.number()) {
            Verdict verdict = original.verdict();
            String available = verdict.findings().isEmpty()
                    ? "no findings at all"
                    : verdict.findings().stream().map(Slicer::counted).collect(Collectors.joining(", "));
            throw new SliceException(
                    choice.notFoundMessage(verdict.history(), candidates.size()) + "; it has " + available, true);
        }
        return candidates.get(choice.number() - 1);
    }

    private static String counted(Findings findings) {
        AnomalyExample first = findings.examples().get(0);
        return findings.count() + " " + findings.kind().json() + " (the first refers to events "
                + first.events().stream().map(String::valueOf).collect(Collectors.joining(", ")) + ")";
    }

    private Finding cut() throws IOException {
        Parts small = parts(new Proof(historyIndex, finding.example()), false, 0);
        Optional<Finding> reproduced = reproduced(history, small, small.extra());
        if (reproduced.isPresent()) {
            return reproduced.get();
        }
        Proof larger = new Proof(historyIndex, finding.example());
        Parts complete = parts(larger, true, 0);
        reproduced = reproduced(history, complete, complete.extra());
        if (reproduced.isEmpty()) {
            larger.addUnsent();
            reproduced = reproduced(history, complete, complete.extra());
        }
        for (int i = 0; i < WINDOWS.length && reproduced.isEmpty(); i++) {
            Parts wide = parts(larger, true, WINDOWS[i]);
            if (wide.fixed().size() + wide.extra().size() > Collector.MAX_OPERATIONS) {
                break;
            }
            reproduced = reproduced(history, wide, wide.extra());
            if (reproduced.isPresent()) {
                reproduced = reduced(wide);
            }
        }
        String problem = "no small slice of " + original.verdict().history() + " reproduces "
                + finding.kind().json() + " of " + finding.example().partition() + "; the whole file is needed";
        return reproduced.orElseThrow(() -> new SliceException(problem, false));
    }

    /** Minimizes the extra operations, reading from a temporary slice because that is much smaller than the history. */
    private Optional<Finding> reduced(Parts wide) throws IOException {
        Path source = Files.createTempFile(slice.toAbsolutePath().getParent(), "wide", ".jsonl");
        try {
            select(history, wide, wide.extra(), source);
            List<SliceOperation> left = DeltaDebugging.minimal(
                    wide.extra(), extra -> reproduced(source, wide, extra).isPresent(), MAX_TESTS);
            return reproduced(source, wide, left);
        } finally {
            Files.deleteIfExists(source);
        }
    }

    /**
     * Collects the contents of a candidate slice.
     *
     * @param allPolled whether to keep all records of the referenced polls, and not only the first and last
     * @param window the distance from the finding's events, in events, within which to add operations
     */
    private Parts parts(Proof proof, boolean allPolled, long window) {
        pass(proof.pollBoundaries(allPolled));
        Collector needed = new Collector(proof::has, proof, historyIndex);
        pass(needed);
        if (window == 0) {
            return new Parts(proof, needed.operations(), List.of(), needed.contextEvents());
        }
        Set<Long> fixed = new HashSet<>();
        needed.operations().forEach(operation -> fixed.add(operation.invoke()));
        Collector nearby =
                new Collector(near(window).and(operation -> !fixed.contains(operation.invoke())), proof, historyIndex);
        pass(nearby);
        List<SliceOperation> extra = nearby.operations().stream()
                .filter(operation -> !fixed.contains(operation.invoke()))
                .toList();
        return new Parts(proof, needed.operations(), extra, needed.contextEvents());
    }

    private Predicate<SliceOperation> near(long window) {
        List<Long> events = finding.example().events();
        return operation -> events.stream()
                .anyMatch(event -> Math.abs(event - operation.invoke()) <= window
                        || (operation.complete() != SliceOperation.NEVER
                                && Math.abs(event - operation.complete()) <= window));
    }

    private void pass(HistoryVisitor visitor) {
        HistoryReader.read(history, historyIndex.partitionIds(), historyIndex.values(), visitor);
    }

    /** Writes and checks a slice. Returns the reproduced finding, unless it is missing or there are new violations. */
    private Optional<Finding> reproduced(Path source, Parts parts, List<SliceOperation> extra) throws IOException {
        select(source, parts, extra, slice);
        CheckedHistory checked = HistoryCheck.examine(
                slice,
                HistoryIndex.of(HistorySource.of(slice).requiring(historyIndex.requirements())),
                other -> same(finding, other));
        return hasNoNewViolations(checked.verdict(), original.verdict())
                ? checked.matches().stream().findFirst()
                : Optional.empty();
    }

    /** Returns whether two findings have the same kind, class and record. */
    private static boolean same(Finding one, Finding other) {
        return one.kind() == other.kind()
                && one.anomalyClass() == other.anomalyClass()
                && (one.role() == Role.CONSEQUENCE || other.role() != Role.CONSEQUENCE)
                && one.example().partition().equals(other.example().partition())
                && one.example().offset().equals(other.example().offset())
                && one.example().value().equals(other.example().value());
    }

    /** Returns whether slicing introduced no violations: no kind occurs more often than in the whole history. */
    private static boolean hasNoNewViolations(Verdict slice, Verdict original) {
        return slice.violations().stream()
                .allMatch(findings -> findings.count()
                        <= original.breaches(findings.kind()).stream()
                                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                                .mapToLong(Findings::count)
                                .sum());
    }

    private void select(Path source, Parts parts, List<SliceOperation> extra, Path to) throws IOException {
        Selection selection = new Selection();
        parts.proof().keepRecords(selection);
        selection.keep(parts.fixed());
        selection.keep(extra);
        parts.contextEvents().forEach(selection::keepEvent);
        SliceWriter.write(source, historyIndex, selection, origin(), to);
    }

    private ObjectNode origin() {
        ObjectNode origin = JsonNodeFactory.instance.objectNode();
        origin.put("of", original.verdict().history());
        origin.put("events", original.verdict().events());
        origin.put("anomaly", finding.kind().json());
        origin.put("key", finding.example().partition());
        finding.example().offset().ifPresent(offset -> origin.put("offset", offset));
        return origin;
    }

    /**
     * A slice that was extracted and checked.
     *
     * @param finding the finding in the whole history
     * @param reproduced the same finding in the slice
     * @param verdict the verdict on the slice
     * @param originalEvents the number of events in the whole history
     * @param bytes the size of the slice file
     * @param originalBytes the size of the history file
     */
    public record HistorySlice(
            Finding finding,
            Finding reproduced,
            Verdict verdict,
            long originalEvents,
            long bytes,
            long originalBytes) {}

    /** Thrown if no slice reproduces the finding, or it does not exist. The message then lists those that do. */
    public static final class SliceException extends SunderException {
        private static final long serialVersionUID = 1L;

        private final boolean noSuchFinding;

        private SliceException(String message, boolean noSuchFinding) {
            super(message);
            this.noSuchFinding = noSuchFinding;
        }

        /** True if the requested finding does not exist, false if no slice within the size limit reproduces it. */
        public boolean noSuchFinding() {
            return noSuchFinding;
        }
    }
}
