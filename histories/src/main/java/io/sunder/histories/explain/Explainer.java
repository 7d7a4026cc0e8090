package io.sunder.histories.explain;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.TraceBinding;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.explain.RecordFinder.Subject;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.RecordValue;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Explains one record or anomaly of a history. This takes two passes over the file, and for some queries up to
 * four. It needs the memory of a check, plus a bounded timeline.
 */
public final class Explainer {
    /** The default number of messages to show before an anomaly. */
    public static final int DEFAULT_MESSAGES = 12;

    private static final int MAX_EVENTS_WITH_MESSAGES = 3;

    private Explainer() {}

    /**
     * Explains a record.
     *
     * @param file a {@code .jsonl}, {@code .jsonl.gz} or {@code .jsonl.zst} file
     * @throws NoSuchRecordException if the query matches no record, or several
     * @throws io.sunder.histories.history.HistoryException if the file is missing, unreadable or malformed
     */
    public static Explanation explain(Path file, Query query) {
        return explain(file, Requirements.DEFAULT, query, DEFAULT_MESSAGES);
    }

    /**
     * Explains a record or an anomaly, with about this many messages of the protocol trace before the anomaly.
     *
     * @param requirements what to check in addition to the requirements of the header
     */
    public static Explanation explain(Path file, Requirements requirements, Query query, int messages) {
        return explain(file, HistoryIndex.of(HistorySource.of(file).requiring(requirements)), query, messages);
    }

    /** Like {@link #explain(Path, Requirements, Query, int)}, for a history that is already indexed. */
    public static Explanation explain(Path file, HistoryIndex historyIndex, Query query, int messages) {
        Explanation explanation = withoutMessages(file, historyIndex, query);
        TraceFile trace = TraceBinding.bind(historyIndex.unverifiedTrace(), historyIndex);
        MessageList list = MessageSelector.select(trace, focus(explanation, query, messages));
        if (query instanceof Query.OfMessage of
                && list.rows().stream().noneMatch(row -> row.sequence() == of.sequence())) {
            throw new NoSuchRecordException(
                    "there is no message " + of.sequence() + " (" + list.trace().describe() + ")");
        }
        return explanation.withMessages(trace.path().map(present -> list));
    }

    private static Explanation withCitedOperations(Path file, HistoryIndex historyIndex, Explanation explanation) {
        CitedOperations operations = new CitedOperations(historyIndex, explanation.partition(), explanation.findings());
        if (!operations.isEmpty()) {
            HistoryReader.read(file, historyIndex.partitionIds(), historyIndex.values(), operations);
        }
        return explanation.withTimeline(operations.addedTo(explanation.timeline()));
    }

    /** Shows the requested message, or else the first faulty step, or else the events of the first finding. */
    private static MessageSelector.Focus focus(Explanation explanation, Query query, int messages) {
        List<Finding> findings = explanation.findings();
        Optional<Finding> finding = findings.stream()
                .filter(found -> found.example().step().isPresent())
                .findFirst()
                .filter(found -> !(query instanceof Query.OfAnomaly))
                .or(() -> findings.stream().findFirst());
        Optional<FaultyStep> step = finding.flatMap(found -> found.example().step());
        OptionalLong sequence = query instanceof Query.OfMessage of
                ? OptionalLong.of(of.sequence())
                : step.stream().mapToLong(FaultyStep::sequence).findFirst();
        List<Long> events = finding.filter(found -> sequence.isEmpty())
                .map(found -> found.example().events())
                .orElse(List.of());
        boolean ofProcess =
                finding.filter(found -> found.kind().concernsProcess()).isPresent();
        return new MessageSelector.Focus(
                Optional.of(explanation.partition()).filter(name -> !name.isEmpty() && !ofProcess),
                sequence,
                step.map(FaultyStep::messages).orElse(List.of()),
                events.subList(Math.max(0, events.size() - MAX_EVENTS_WITH_MESSAGES), events.size()),
                explanation.offsets(),
                messages);
    }

    private static Explanation withoutMessages(Path file, HistoryIndex historyIndex, Query query) {
        RecordFinder finder = new RecordFinder(historyIndex);
        return switch (query) {
            case Query.OfAnomaly of -> ofFinding(file, historyIndex, ChosenFinding.of(file, historyIndex, of));
            case Query.OfMessage of -> ofMessage(file, historyIndex, of);
            case Query.AtOffset at -> ofSubject(file, historyIndex, finder.at(at.partition(), at.offset()));
            case Query.OfValue of -> ofSubject(file, historyIndex, finder.value(of.text(), of.partition()));
            case Query.OfEvent of ->
                withoutRecord(file, historyIndex, of.index())
                        .orElseGet(
                                () -> ofSubject(file, historyIndex, ofEvent(file, historyIndex, finder, of.index())));
        };
    }

    private static Explanation ofSubject(Path file, HistoryIndex historyIndex, Subject subject) {
        CheckedHistory checked = HistoryCheck.examine(file, historyIndex, concerning(historyIndex, subject));
        return trace(
                file, checked, subject, checked.matches().stream().distinct().toList());
    }

    private static Explanation ofSubject(Path file, ChosenFinding chosen, Subject subject) {
        CheckedHistory checked = chosen.checked();
        List<Finding> others =
                HistoryCheck.matchesIn(file, checked, subject.partition(), concerning(checked.history(), subject));
        return trace(
                file,
                checked,
                subject,
                Stream.concat(Stream.of(chosen.finding()), others.stream())
                        .distinct()
                        .toList());
    }

    /** Explains the record of a finding. For a finding without one, lists the faults before it. */
    private static Explanation ofFinding(Path file, HistoryIndex historyIndex, ChosenFinding chosen) {
        AnomalyExample example = chosen.finding().example();
        return subjectOf(historyIndex, example)
                .map(subject -> ofSubject(file, chosen, subject))
                .orElseGet(() -> ofCluster(
                        file,
                        historyIndex,
                        chosen.checked().verdict(),
                        example.events().stream().reduce(-1L, Math::max),
                        List.of(chosen.finding())));
    }

    private static Optional<Subject> subjectOf(HistoryIndex historyIndex, AnomalyExample example) {
        RecordFinder finder = new RecordFinder(historyIndex);
        try {
            return example.offset().isPresent() && example.value().isEmpty()
                    ? Optional.of(
                            finder.at(example.partition(), example.offset().getAsLong()))
                    : example.value().map(value -> finder.value(value.text(), Optional.of(example.partition())));
        } catch (NoSuchRecordException notOfARecord) {
            return Optional.empty(); // an end offset or a high watermark can lie beyond the last record
        }
    }

    private static Explanation ofMessage(Path file, HistoryIndex historyIndex, Query.OfMessage query) {
        CheckedHistory checked = HistoryCheck.examine(
                file,
                historyIndex,
                finding -> finding.example().step().stream()
                        .anyMatch(step -> step.messages().contains(query.sequence())));
        Verdict verdict = checked.verdict();
        String partition = query.partition()
                .or(() -> checked.matches().stream()
                        .map(found -> found.example().partition())
                        .findFirst())
                .orElse("");
        return withCitedOperations(
                file, historyIndex, Explanation.withoutRecord(verdict, partition, List.of(), checked.matches()));
    }

    private static Explanation ofCluster(
            Path file, HistoryIndex historyIndex, Verdict verdict, long lastEvent, List<Finding> findings) {
        ClusterTrace trace =
                new ClusterTrace(lastEvent, findings.get(0).example().events());
        HistoryReader.read(file, historyIndex.partitionIds(), historyIndex.values(), trace);
        String partition = findings.get(0).example().partition();
        return withCitedOperations(
                file, historyIndex, Explanation.withoutRecord(verdict, partition, trace.timeline(), findings));
    }

    /** Explains the findings about nodes, clients and progress that refer to an event, if there are any. */
    private static Optional<Explanation> withoutRecord(Path file, HistoryIndex historyIndex, long event) {
        Verdict verdict =
                HistoryCheck.examine(file, historyIndex, finding -> false).verdict();
        List<Finding> findings = verdict.findings().stream()
                .filter(found -> found.kind().concernsProcess() || found.kind() == AnomalyKind.NO_PROGRESS)
                .flatMap(found -> found.examples().stream()
                        .filter(example -> example.events().contains(event)
                                && example.offset().isEmpty())
                        .map(example -> new Finding(found.kind(), found.anomalyClass(), example)))
                .toList();
        return findings.isEmpty()
                ? Optional.empty()
                : Optional.of(ofCluster(file, historyIndex, verdict, event, findings));
    }

    private static Subject ofEvent(Path file, HistoryIndex historyIndex, RecordFinder finder, long index) {
        EventLookup lookup = new EventLookup(index, historyIndex.clients());
        HistoryReader.read(file, historyIndex.partitionIds(), historyIndex.values(), lookup);
        String description =
                lookup.description().orElseThrow(() -> new NoSuchRecordException(lookup.notFoundMessage()));
        Optional<EventLookup.Candidate> only = lookup.only();
        if (only.isPresent()) {
            return finder.value(only.get().partition(), only.get().value());
        }
        Predicate<Finding> refers = new FindingChoice.Around(index)::matches;
        return commonSubject(
                description, HistoryCheck.examine(file, historyIndex, refers).matches(), finder);
    }

    /** Returns the single record that the findings that refer to an event have in common. */
    private static Subject commonSubject(String description, List<Finding> referring, RecordFinder finder) {
        Set<String> records = new TreeSet<>();
        for (Finding finding : referring) {
            AnomalyExample example = finding.example();
            String value = example.value().map(one -> " --value " + one.text()).orElse("");
            records.add("--partition " + example.partition()
                    + (example.offset().isPresent()
                            ? " --offset " + example.offset().getAsLong()
                            : value));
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
            return finder.at(example.partition(), example.offset().getAsLong());
        }
        return example.value()
                .map(value -> finder.value(value.text(), Optional.of(example.partition())))
                .orElseThrow(() ->
                        new NoSuchRecordException(description + "; the finding that refers to it is not about a single"
                                + " record: " + example.explanation()));
    }

    private static Predicate<Finding> concerning(HistoryIndex historyIndex, Subject subject) {
        Set<RecordValue> values = Set.copyOf(values(historyIndex, subject));
        return finding -> finding.role() != Role.CONSEQUENCE
                && finding.example().partition().equals(subject.partitionName())
                && (finding.example().offset().stream().anyMatch(subject.offsets()::contains)
                        || finding.example().value().filter(values::contains).isPresent());
    }

    private static Explanation trace(Path file, CheckedHistory checked, Subject subject, List<Finding> findings) {
        HistoryIndex historyIndex = checked.history();
        CitedOperations cited = new CitedOperations(historyIndex, subject.partitionName(), findings);
        Trace trace = new Trace(subject, historyIndex, cited);
        HistoryReader.read(file, historyIndex.partitionIds(), historyIndex.values(), trace);
        return new Explanation(
                checked.verdict(),
                subject.partitionName(),
                LongStream.of(subject.sortedOffsets()).boxed().toList(),
                values(historyIndex, subject),
                cited.addedTo(RecordTimeline.merged(trace, historyIndex, subject)),
                findings,
                extents(checked.verdict(), subject),
                List.of(),
                Optional.empty());
    }

    private static List<String> extents(Verdict verdict, Subject subject) {
        Set<String> lines = new LinkedHashSet<>();
        for (Findings found : verdict.findings()) {
            for (Extent extent : found.extents()) {
                boolean informative = extent.count() > 1 || !extent.causes().isEmpty();
                if (informative
                        && extent.partition().equals(subject.partitionName())
                        && subject.offsets().longStream().anyMatch(extent::covers)) {
                    lines.add(verdict.describe(found, extent));
                    extent.causes().forEach(cause -> lines.add("    " + cause.text()));
                }
            }
        }
        return List.copyOf(lines);
    }

    private static List<RecordValue> values(HistoryIndex historyIndex, Subject subject) {
        return subject.values().longStream().mapToObj(historyIndex::value).toList();
    }

    /** Selects what to explain. */
    public sealed interface Query {
        /** Selects a finding, by default the first violation, and its record if it has one. */
        record OfAnomaly(Optional<FindingChoice> choice, Optional<String> partition) implements Query {}

        /** Selects an entry of the protocol trace, and the findings that refer to it. */
        record OfMessage(long sequence, Optional<String> partition) implements Query {}

        /** Selects the records that were acknowledged or read at an offset of a partition. */
        record AtOffset(String partition, long offset) implements Query {
            public AtOffset {
                if (offset < 0) {
                    throw new IllegalArgumentException("an offset must not be negative, found " + offset);
                }
            }
        }

        /** Selects a record by its digits or characters. The partition is needed only if several have the value. */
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

    /** A usage error (exit code 254): a query matches no record, or several. The message lists the closest ones. */
    public static final class NoSuchRecordException extends SunderException {
        private static final long serialVersionUID = 1L;

        public NoSuchRecordException(String message) {
            super(message);
        }
    }
}
