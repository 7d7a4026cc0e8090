package io.sunder.histories.explain;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.HistoryIndex;
import io.sunder.histories.explain.RecordFinder.Subject;
import io.sunder.histories.history.HistoryReader;
import io.sunder.histories.history.PartitionIds;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.history.ValueIds;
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
 * Explains what happened to one record of a history. This takes two passes over the file, or three if the query names
 * an event. It needs the memory of a check, plus a bounded timeline.
 */
public final class Explainer {
    private Explainer() {}

    /**
     * Explains a record.
     *
     * @param file a {@code .jsonl}, {@code .jsonl.gz} or {@code .jsonl.zst} file
     * @throws NoSuchRecordException if the query matches no record, or several
     * @throws io.sunder.histories.history.HistoryException if the file is missing, unreadable or malformed
     */
    public static Explanation explain(Path file, Query query) {
        if (query instanceof Query.OfEvent of) {
            return ofEvent(file, of.index());
        }
        HistoryIndex historyIndex = HistoryIndex.of(file);
        return explain(file, historyIndex, subject(new RecordFinder(historyIndex), query));
    }

    private static Subject subject(RecordFinder resolver, Query query) {
        if (query instanceof Query.AtOffset at) {
            return resolver.at(at.partition(), at.offset());
        }
        Query.OfValue of = (Query.OfValue) query;
        return resolver.value(of.text(), of.partition());
    }

    private static Explanation explain(Path file, HistoryIndex historyIndex, Subject subject) {
        Set<RecordValue> values = new LinkedHashSet<>(values(historyIndex, subject));
        CheckedHistory examination =
                HistoryCheck.examine(file, historyIndex, finding -> about(finding, subject, values));
        return trace(file, examination, subject);
    }

    private static Explanation ofEvent(Path file, long index) {
        HistoryIndex historyIndex = HistoryIndex.of(file);
        EventLookup lookup = new EventLookup(index);
        HistoryReader.read(file, historyIndex.partitionIds(), historyIndex.values(), lookup);
        String description =
                lookup.description().orElseThrow(() -> new NoSuchRecordException(lookup.notFoundMessage()));
        RecordFinder resolver = new RecordFinder(historyIndex);
        Optional<Subject> only = lookup.only().map(record -> resolver.value(record.partition(), record.value()));
        if (only.isPresent()) {
            return explain(file, historyIndex, only.get());
        }
        List<Finding> referring = HistoryCheck.examine(
                        file,
                        historyIndex,
                        finding -> finding.example().events().contains(index))
                .matches();
        Subject subject = commonSubject(description, referring, resolver);
        return explain(file, historyIndex, subject);
    }

    /** Returns the single record that the findings that refer to an event have in common. */
    private static Subject commonSubject(String description, List<Finding> referring, RecordFinder resolver) {
        Set<String> records = new TreeSet<>();
        for (Finding finding : referring) {
            AnomalyExample example = finding.example();
            records.add("--partition " + example.partition()
                    + (example.offset().isPresent()
                            ? " --offset " + example.offset().getAsLong()
                            : example.value()
                                    .map(value -> " --value " + value.text())
                                    .orElse("")));
        }
        if (records.isEmpty()) {
            throw new NoSuchRecordException(description
                    + ", and no finding refers to it; select a record with --partition and --offset, or with --value");
        }
        if (records.size() > 1) {
            throw new NoSuchRecordException(
                    description + "; findings about several records refer to it: " + String.join(", ", records));
        }
        AnomalyExample example = referring.get(0).example();
        if (example.offset().isPresent()) {
            return resolver.at(example.partition(), example.offset().getAsLong());
        }
        return example.value()
                .map(value -> resolver.value(value.text(), Optional.of(example.partition())))
                .orElseThrow(() ->
                        new NoSuchRecordException(description + "; the finding that refers to it is not about a single"
                                + " record: " + example.explanation()));
    }

    private static boolean about(Finding finding, Subject subject, Set<RecordValue> values) {
        AnomalyExample example = finding.example();
        if (!example.partition().equals(subject.partitionName())) {
            return false;
        }
        boolean atOffset = example.offset().isPresent()
                && subject.offsets().contains(example.offset().getAsLong());
        return atOffset || example.value().filter(values::contains).isPresent();
    }

    private static Explanation trace(Path file, CheckedHistory examination, Subject subject) {
        HistoryIndex historyIndex = examination.history();
        PartitionIds partitions = historyIndex.partitionIds();
        ValueIds numbers = historyIndex.values();
        Trace trace = new Trace(subject, numbers, historyIndex.finalRead(subject.partition()));
        HistoryReader.read(file, partitions, numbers, trace);
        return new Explanation(
                examination.verdict().history(),
                examination.verdict().events(),
                examination.verdict().outcome(),
                subject.partitionName(),
                LongStream.of(subject.sortedOffsets()).boxed().toList(),
                values(historyIndex, subject),
                RecordTimeline.merged(trace, historyIndex, subject),
                examination.matches(),
                extents(examination.verdict(), subject));
    }

    private static List<String> extents(Verdict verdict, Subject subject) {
        Set<String> lines = new LinkedHashSet<>();
        for (Findings found : verdict.findings()) {
            for (Extent extent : found.extents()) {
                boolean informative = extent.count() > 1 || !extent.causes().isEmpty();
                if (informative
                        && extent.partition().equals(subject.partitionName())
                        && subject.offsets().longStream().anyMatch(extent::covers)) {
                    lines.add(extent.headline(found.kind()));
                    extent.causes().forEach(cause -> lines.add("    " + cause.text()));
                }
            }
        }
        return List.copyOf(lines);
    }

    private static List<RecordValue> values(HistoryIndex historyIndex, Subject subject) {
        return subject.values()
                .longStream()
                .mapToObj(id -> new RecordValue(
                        historyIndex.values().text(id), historyIndex.values().isInteger(id)))
                .toList();
    }

    /** Selects the record to explain. */
    public sealed interface Query {
        /** Selects the records that were acknowledged or read at an offset of a partition. */
        record AtOffset(String partition, long offset) implements Query {
            public AtOffset {
                if (offset < 0) {
                    throw new IllegalArgumentException("an offset must not be negative, found " + offset);
                }
            }
        }

        /**
         * Selects a record by its value.
         *
         * @param text the value's digits or characters
         * @param partition the partition; may be empty if the value occurs in only one
         */
        record OfValue(String text, Optional<String> partition) implements Query {}

        /** Selects the record of an event, or else the record of a finding that refers to the event. */
        record OfEvent(long index) implements Query {
            public OfEvent {
                if (index < 0) {
                    throw new IllegalArgumentException("an event's index must not be negative, found " + index);
                }
            }
        }
    }

    /**
     * Thrown if a query matches no record, or several. The message lists the closest matches. This is a usage error
     * (exit code 254).
     */
    public static final class NoSuchRecordException extends SunderException {
        private static final long serialVersionUID = 1L;

        public NoSuchRecordException(String message) {
            super(message);
        }
    }
}
