package io.sunder.histories.explain;

import io.sunder.histories.history.SunderException;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.HistoryIndex;
import io.sunder.histories.explain.RecordFinder.Subject;
import io.sunder.histories.history.HistoryReader;
import io.sunder.histories.history.Keys;
import io.sunder.histories.history.ValueNumbers;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.RecordValue;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Explains one record of a history: two passes over the file, three where the question names an event. Memory is that of
 * a check, and a bounded list of what happened.
 */
public final class Explainer {
    private Explainer() {}

    /**
     * Explains a record.
     *
     * @param file {@code .jsonl}, {@code .jsonl.gz} or {@code .jsonl.zst}
     * @throws NoSuchRecordException if the history has no such record, or several
     * @throws io.sunder.histories.history.HistoryException if the file is missing, unreadable or malformed
     */
    public static Explanation explain(Path file, Question question) {
        if (question instanceof Question.OfEvent of) {
            return ofEvent(file, of.index());
        }
        HistoryIndex scan = HistoryIndex.of(file);
        return explain(file, scan, subject(new RecordFinder(scan), question));
    }

    private static Subject subject(RecordFinder resolver, Question question) {
        if (question instanceof Question.AtOffset at) {
            return resolver.at(at.key(), at.offset());
        }
        Question.OfValue of = (Question.OfValue) question;
        return resolver.value(of.text(), of.key());
    }

    private static Explanation explain(Path file, HistoryIndex scan, Subject subject) {
        Set<RecordValue> values = new LinkedHashSet<>(values(scan, subject));
        CheckedHistory examination = HistoryCheck.examine(file, scan, finding -> about(finding, subject, values));
        return trace(file, examination, subject);
    }

    private static Explanation ofEvent(Path file, long index) {
        HistoryIndex scan = HistoryIndex.of(file);
        EventLookup lookup = new EventLookup(index);
        HistoryReader.read(file, scan.keyNumbers(), scan.values(), lookup);
        String words = lookup.words().orElseThrow(() -> new NoSuchRecordException(lookup.nearMiss()));
        RecordFinder resolver = new RecordFinder(scan);
        Optional<Subject> only = lookup.only().map(record -> resolver.value(record.key(), record.value()));
        if (only.isPresent()) {
            return explain(file, scan, only.get());
        }
        List<Finding> naming = HistoryCheck.examine(
                        file, scan, finding -> finding.example().events().contains(index))
                .wanted();
        Subject subject = theOne(words, naming, resolver);
        return explain(file, scan, subject);
    }

    /** The record that all findings are about which name an event. */
    private static Subject theOne(String words, List<Finding> naming, RecordFinder resolver) {
        Set<String> records = new TreeSet<>();
        for (Finding finding : naming) {
            AnomalyExample example = finding.example();
            records.add("--partition " + example.key()
                    + (example.offset().isPresent()
                            ? " --offset " + example.offset().getAsLong()
                            : example.value()
                                    .map(value -> " --value " + value.text())
                                    .orElse("")));
        }
        if (records.isEmpty()) {
            throw new NoSuchRecordException(
                    words + ", and no finding names it; name a record with --partition and --offset, or with --value");
        }
        if (records.size() > 1) {
            throw new NoSuchRecordException(
                    words + "; findings about several records name it: " + String.join(", ", records));
        }
        AnomalyExample example = naming.get(0).example();
        if (example.offset().isPresent()) {
            return resolver.at(example.key(), example.offset().getAsLong());
        }
        return example.value()
                .map(value -> resolver.value(value.text(), Optional.of(example.key())))
                .orElseThrow(() -> new NoSuchRecordException(words + "; the finding that names it is about no single"
                        + " record: " + example.explanation()));
    }

    private static boolean about(Finding finding, Subject subject, Set<RecordValue> values) {
        AnomalyExample example = finding.example();
        if (!example.key().equals(subject.keyName())) {
            return false;
        }
        boolean there = example.offset().isPresent()
                && subject.offsets().contains(example.offset().getAsLong());
        return there || example.value().filter(values::contains).isPresent();
    }

    private static Explanation trace(Path file, CheckedHistory examination, Subject subject) {
        HistoryIndex scan = examination.history();
        Keys keys = scan.keyNumbers();
        ValueNumbers numbers = scan.values();
        Trace trace = new Trace(subject, numbers, scan.finalRead(subject.key()));
        HistoryReader.read(file, keys, numbers, trace);
        return new Explanation(
                examination.verdict().history(),
                examination.verdict().events(),
                examination.verdict().outcome(),
                subject.keyName(),
                LongStream.of(subject.sortedOffsets()).boxed().toList(),
                values(scan, subject),
                RecordStory.merged(trace, scan, subject),
                examination.wanted(),
                extents(examination.verdict(), subject));
    }

    private static List<String> extents(Verdict verdict, Subject subject) {
        Set<String> lines = new LinkedHashSet<>();
        for (Findings found : verdict.findings()) {
            for (Extent extent : found.extents()) {
                boolean tellsMore = extent.count() > 1 || !extent.causes().isEmpty();
                if (tellsMore
                        && extent.key().equals(subject.keyName())
                        && subject.offsets().longStream().anyMatch(extent::covers)) {
                    lines.add(extent.headline(found.kind()));
                    extent.causes().forEach(cause -> lines.add("    " + cause.text()));
                }
            }
        }
        return List.copyOf(lines);
    }

    private static List<RecordValue> values(HistoryIndex scan, Subject subject) {
        return subject.values()
                .longStream()
                .mapToObj(id ->
                        new RecordValue(scan.values().text(id), scan.values().isInteger(id)))
                .toList();
    }

    /** Which record is asked about. */
    public sealed interface Question {
        /** Whatever was acknowledged or read at an offset of a key. */
        record AtOffset(String key, long offset) implements Question {
            public AtOffset {
                if (offset < 0) {
                    throw new IllegalArgumentException("an offset must not be negative, found " + offset);
                }
            }
        }

        /**
         * A value.
         *
         * @param text its digits or its characters
         * @param key which key it was sent to; may be left out if it was sent to one only
         */
        record OfValue(String text, Optional<String> key) implements Question {}

        /** The record that an event is about, or the one that a finding which names the event is about. */
        record OfEvent(long index) implements Question {
            public OfEvent {
                if (index < 0) {
                    throw new IllegalArgumentException("an event's index must not be negative, found " + index);
                }
            }
        }
    }

    /**
     * The history has no such record, or more than one. The message says what comes near. It is an error of the arguments
     * (exit 254).
     */
    public static final class NoSuchRecordException extends SunderException {
        private static final long serialVersionUID = 1L;

        public NoSuchRecordException(String message) {
            super(message);
        }
    }
}
