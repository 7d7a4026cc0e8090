package io.sunder.histories.explain;

import io.sunder.histories.history.SunderException;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.HistoryIndex;
import io.sunder.histories.explain.Proof.Turns;
import io.sunder.histories.explain.Selection.SliceOperation;
import io.sunder.histories.history.HistoryReader;
import io.sunder.histories.history.HistoryReader.HistoryVisitor;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Verdict;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Cuts slices. The first attempt takes what proves the finding and nothing else. If the checkers do not find the same in
 * it, it grows: by all records of the polls that the finding names, by what was read and never sent, then by everything that happened near its events;
 * what it grew by is then reduced as far as the finding stays.
 */
public final class Slicer {
    /** How far around the finding's events a slice grows, in events, one step after the other. */
    private static final long[] WINDOWS = {100, 2_000, 40_000};

    private static final int MOST_TESTS = 200;

    private final Path history;
    private final Path slice;
    private final CheckedHistory whole;
    private final Finding finding;

    private Slicer(Path history, Path slice, CheckedHistory whole, Finding finding) {
        this.history = history;
        this.slice = slice;
        this.whole = whole;
        this.finding = finding;
    }

    /** What a slice consists of. */
    private record Parts(Proof proof, List<SliceOperation> fixed, List<SliceOperation> extra, LongArrayList rows) {}

    /**
     * Cuts a slice.
     *
     * @param slice the file to write, {@code .jsonl}, {@code .jsonl.gz} or {@code .jsonl.zst}; replaced if it is there
     * @throws SliceException if there is no such finding, or no small part of the history shows it
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     * @throws IOException if the slice can't be written
     */
    public static HistorySlice cut(Path history, FindingChoice choice, Path slice) throws IOException {
        CheckedHistory whole = HistoryCheck.examine(history, choice::fits);
        Slicer slicer = new Slicer(history, slice, whole, chosen(whole, choice));
        Finding shown = slicer.cut();
        return new HistorySlice(
                slicer.finding,
                shown,
                HistoryCheck.check(slice),
                whole.verdict().events(),
                Files.size(slice),
                Files.size(history));
    }

    private static Finding chosen(CheckedHistory whole, FindingChoice choice) {
        List<Finding> fitting = new ArrayList<>(whole.wanted());
        fitting.sort(Comparator.comparing(Finding::anomalyClass).reversed());
        if (fitting.size() < choice.number()) {
            Verdict verdict = whole.verdict();
            String there = verdict.findings().isEmpty()
                    ? "no findings at all"
                    : verdict.findings().stream().map(Slicer::counted).collect(Collectors.joining(", "));
            throw SliceException.noSuchFinding(choice.missing(verdict.history(), fitting.size()) + "; it has " + there);
        }
        return fitting.get(choice.number() - 1);
    }

    private static String counted(Findings findings) {
        AnomalyExample first = findings.examples().get(0);
        return findings.count() + " " + findings.kind().json() + " (the first names events "
                + first.events().stream().map(String::valueOf).collect(Collectors.joining(", ")) + ")";
    }

    private Finding cut() throws IOException {
        Parts small = parts(new Proof(scan(), finding.example()), false, 0);
        Optional<Finding> shown = shown(history, small, small.extra());
        if (shown.isPresent()) {
            return shown.get();
        }
        Proof larger = new Proof(scan(), finding.example());
        Parts complete = parts(larger, true, 0);
        shown = shown(history, complete, complete.extra());
        if (shown.isEmpty()) {
            larger.addUnsent();
            shown = shown(history, complete, complete.extra());
        }
        for (int i = 0; i < WINDOWS.length && shown.isEmpty(); i++) {
            Parts wide = parts(larger, true, WINDOWS[i]);
            if (wide.fixed().size() + wide.extra().size() > Collector.MOST_OPERATIONS) {
                break;
            }
            shown = shown(history, wide, wide.extra());
            if (shown.isPresent()) {
                shown = reduced(wide);
            }
        }
        return shown.orElseThrow(() -> SliceException.notFound("no small part of "
                + whole.verdict().history()
                + " shows " + finding.kind().json() + " of " + finding.example().key()
                + " by itself; the whole file is needed"));
    }

    private HistoryIndex scan() {
        return whole.history();
    }

    /** Reduces what is in the slice's file now, which is far smaller to read again and again than the history. */
    private Optional<Finding> reduced(Parts wide) throws IOException {
        Path source = Files.createTempFile(slice.toAbsolutePath().getParent(), "wide", ".jsonl");
        try {
            select(history, wide, wide.extra(), source);
            List<SliceOperation> left = DeltaDebugging.minimal(
                    wide.extra(), extra -> shown(source, wide, extra).isPresent(), MOST_TESTS);
            return shown(source, wide, left);
        } finally {
            Files.deleteIfExists(source);
        }
    }

    /**
     * Gathers the parts of a slice.
     *
     * @param allPolled whether to keep all records of the polls that the finding names, not just the first and last
     * @param window how many events around the finding's to take along
     */
    private Parts parts(Proof proof, boolean allPolled, long window) {
        pass(new Turns(proof, allPolled));
        Collector needed = new Collector(proof::has, proof, scan());
        pass(needed);
        if (window == 0) {
            return new Parts(proof, needed.operations(), List.of(), needed.rows());
        }
        Set<Long> fixed = new HashSet<>();
        needed.operations().forEach(operation -> fixed.add(operation.invoke()));
        Collector around =
                new Collector(near(window).and(operation -> !fixed.contains(operation.invoke())), proof, scan());
        pass(around);
        List<SliceOperation> extra = around.operations().stream()
                .filter(operation -> !fixed.contains(operation.invoke()))
                .toList();
        return new Parts(proof, needed.operations(), extra, needed.rows());
    }

    private Predicate<SliceOperation> near(long window) {
        List<Long> events = finding.example().events();
        return operation -> events.stream()
                .anyMatch(event -> Math.abs(event - operation.invoke()) <= window
                        || (operation.complete() != SliceOperation.NEVER
                                && Math.abs(event - operation.complete()) <= window));
    }

    private void pass(HistoryVisitor visitor) {
        HistoryReader.read(history, scan().keyNumbers(), scan().values(), visitor);
    }

    /** Writes a slice and checks it: the same finding as the slice shows it, if it does and shows nothing new. */
    private Optional<Finding> shown(Path source, Parts parts, List<SliceOperation> extra) throws IOException {
        select(source, parts, extra, slice);
        CheckedHistory checked = HistoryCheck.examine(slice, other -> same(finding, other));
        return nothingNew(checked.verdict(), whole.verdict())
                ? checked.wanted().stream().findFirst()
                : Optional.empty();
    }

    /** Whether a finding is of the same kind and class, and about the same record. */
    private static boolean same(Finding one, Finding other) {
        return one.kind() == other.kind()
                && one.anomalyClass() == other.anomalyClass()
                && one.example().key().equals(other.example().key())
                && one.example().offset().equals(other.example().offset())
                && one.example().value().equals(other.example().value());
    }

    /** Whether a slice has no kind of violation more often than the whole history, as it had if it were torn apart. */
    private static boolean nothingNew(Verdict slice, Verdict whole) {
        return slice.findings().stream()
                .filter(findings -> findings.anomalyClass() == AnomalyClass.VIOLATION)
                .allMatch(findings -> findings.count() <= whole.count(findings.kind(), AnomalyClass.VIOLATION));
    }

    private void select(Path source, Parts parts, List<SliceOperation> extra, Path to) throws IOException {
        Selection selection = new Selection();
        parts.proof().keepRecords(selection);
        selection.keep(parts.fixed());
        selection.keep(extra);
        parts.rows().forEach(selection::keepEvent);
        SliceWriter.write(source, scan(), selection, origin(), to);
    }

    private ObjectNode origin() {
        ObjectNode origin = JsonNodeFactory.instance.objectNode();
        origin.put("of", whole.verdict().history());
        origin.put("events", whole.verdict().events());
        origin.put("anomaly", finding.kind().json());
        origin.put("key", finding.example().key());
        finding.example().offset().ifPresent(offset -> origin.put("offset", offset));
        return origin;
    }

    /**
     * A slice that was cut and checked.
     *
     * @param finding the finding that it was cut for, as the whole history shows it
     * @param shown the same finding as the slice shows it
     * @param verdict the verdict on the slice
     * @param wholeEvents number of events in the whole history
     * @param bytes size of the slice's file
     * @param wholeBytes size of the whole history's file
     */
    public record HistorySlice(
            Finding finding, Finding shown, Verdict verdict, long wholeEvents, long bytes, long wholeBytes) {}

    /** There is no such finding, or no slice could be cut that shows it. The message says which, and what there is instead. */
    public static final class SliceException extends SunderException {
        private static final long serialVersionUID = 1L;

        /** Whether the arguments named no finding of the history; else no slice was found within the bounds. */
        private final boolean noSuchFinding;

        private SliceException(String message, boolean noSuchFinding) {
            super(message);
            this.noSuchFinding = noSuchFinding;
        }

        static SliceException noSuchFinding(String message) {
            return new SliceException(message, true);
        }

        static SliceException notFound(String message) {
            return new SliceException(message, false);
        }

        /** Whether the arguments named no finding of the history; else no slice was found within the bounds. */
        public boolean noSuchFinding() {
            return noSuchFinding;
        }
    }
}
