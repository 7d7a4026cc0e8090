package io.sunder.histories.check;

import io.sunder.histories.check.TornTransactions.Missing;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** What one checker found in one key: its findings, and the records that they explain. */
final class KeyFindings {
    private final KeyCheck key;
    private final Report report;
    private final Explained explained = new Explained();
    private final List<Missing> missing = new ArrayList<>(0);

    /** Nothing found yet. */
    KeyFindings(KeyCheck key) {
        this(key, key.newReport());
    }

    /** Findings that go into a report next to those of other keys. */
    KeyFindings(KeyCheck key, Report report) {
        this.key = key;
        this.report = report;
    }

    /**
     * What proves a finding.
     *
     * @param offset where, or {@link Event#UNKNOWN_OFFSET}
     * @param value the number of its value among all values, if it is about one
     * @param events indexes of the events that prove it, ascending
     * @param aroundFrom with {@code aroundTo}: the events around which faults and elections are named
     * @param explanation one sentence
     * @param lastOffset where it ends, if it is about more than one offset; else {@code offset}
     */
    record AnomalyEvidence(
            long offset,
            OptionalLong value,
            List<Long> events,
            long aroundFrom,
            long aroundTo,
            String explanation,
            long lastOffset) {
        AnomalyEvidence {
            events = List.copyOf(events);
        }

        AnomalyEvidence around(long from, long to) {
            return new AnomalyEvidence(offset, value, events, from, to, explanation, lastOffset);
        }

        AnomalyEvidence upTo(long last) {
            return new AnomalyEvidence(offset, value, events, aroundFrom, aroundTo, explanation, last);
        }

        /** About a value that a replica showed, which need not be among the records. */
        AnomalyEvidence ofValue(OptionalLong shown) {
            return new AnomalyEvidence(offset, shown, events, aroundFrom, aroundTo, explanation, lastOffset);
        }
    }

    KeyCheck key() {
        return key;
    }

    Report report() {
        return report;
    }

    /** Which records need no other finding. */
    Explained explained() {
        return explained;
    }

    /** Records that are missing from transactions of which others were read. */
    List<Missing> missing() {
        return missing;
    }

    /**
     * Evidence from some events; absent ones ({@link Records#NONE}) and repetitions are dropped.
     *
     * @param row which record, or {@link Records#NONE}
     */
    AnomalyEvidence evidence(long offset, int row, String explanation, long... proof) {
        List<Long> events = LongStream.of(proof)
                .filter(event -> event != Records.NONE)
                .sorted()
                .distinct()
                .boxed()
                .toList();
        long from = events.isEmpty() ? 0 : events.get(0);
        long to = events.isEmpty() ? 0 : events.get(events.size() - 1);
        OptionalLong value = row == Records.NONE
                ? OptionalLong.empty()
                : OptionalLong.of(key.records().value(row));
        return new AnomalyEvidence(offset, value, events, from, to, explanation, offset);
    }

    /** A violation, unless a clause allows it. */
    void judged(AnomalyKind kind, Optional<String> clause, Supplier<AnomalyEvidence> evidence) {
        add(kind, clause.isPresent() ? AnomalyClass.ALLOWED : AnomalyClass.VIOLATION, clause, evidence);
    }

    /** Worth knowing, never wrong. */
    void note(AnomalyKind kind, Optional<String> reason, Supplier<AnomalyEvidence> evidence) {
        add(kind, AnomalyClass.NOTE, reason, evidence);
    }

    private void add(
            AnomalyKind kind, AnomalyClass anomalyClass, Optional<String> clause, Supplier<AnomalyEvidence> evidence) {
        report.add(kind, anomalyClass, key.name(), () -> example(clause, evidence.get()));
        report.place(kind, anomalyClass, key.name(), evidence);
    }

    private AnomalyExample example(Optional<String> clause, AnomalyEvidence evidence) {
        Optional<RecordValue> value =
                evidence.value.isPresent() ? Optional.of(key.text(evidence.value.getAsLong())) : Optional.empty();
        return new AnomalyExample(
                key.name(),
                evidence.offset == Event.UNKNOWN_OFFSET ? OptionalLong.empty() : OptionalLong.of(evidence.offset),
                value,
                evidence.events,
                evidence.explanation,
                clause,
                key.cluster().around(key.name(), evidence.aroundFrom, evidence.aroundTo));
    }
}
