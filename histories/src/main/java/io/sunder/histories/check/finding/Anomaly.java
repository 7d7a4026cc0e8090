package io.sunder.histories.check.finding;

import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import io.sunder.histories.verdict.Findings.RecordValue;
import io.sunder.histories.verdict.Findings.Role;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * What a {@link Checker} has found. Every checker reports this type, with {@link Report#add(Anomaly)}.
 *
 * @param ruling what the contract says about it
 * @param mark how it relates to other evidence
 * @param place a partition such as {@code orders-0}, or a node such as {@code broker-2}
 * @param client the name of the reader that went back, if one did
 * @param offsets the affected offsets, if they are known
 * @param value the affected record, if there is one
 * @param events the indexes of the events that prove it, ascending
 * @param window the events near which faults and elections are shown as its context
 * @param step the messages of the protocol trace that prove it
 * @param extent present if its checker has determined how far it reaches; otherwise the report groups it with the
 *     others of its partition, by their cause
 * @param text one sentence, which is built only if it is shown
 */
public record Anomaly(
        AnomalyKind kind,
        Judgement ruling,
        Mark mark,
        String place,
        Optional<String> client,
        Optional<OffsetRange> offsets,
        Optional<Value> value,
        List<Long> events,
        Optional<Window> window,
        Optional<FaultyStep> step,
        Optional<Extent> extent,
        Supplier<String> text) {
    /**
     * How an anomaly relates to other evidence.
     *
     * @param consequence whether it follows from another anomaly, which is listed in its place
     * @param unproven whether it says that a record is missing, although that record is not known to be lost
     */
    public record Mark(boolean consequence, boolean unproven) {
        private static final Mark NONE = new Mark(false, false);
    }

    /**
     * The value of a record.
     *
     * @param id its id in the history's index; empty for the input of an application
     */
    public record Value(RecordValue text, OptionalLong id) {}

    /** A range of event indexes, inclusive. */
    public record Window(long fromEvent, long toEvent) {}

    public Anomaly {
        events = List.copyOf(events);
    }

    /** Creates an anomaly from the events that prove it, in any order. Duplicates and negative indexes are omitted. */
    public static Anomaly of(AnomalyKind kind, Judgement ruling, String place, Supplier<String> text, long... proof) {
        long[] sorted = proof.clone();
        Arrays.sort(sorted);
        Long[] events = new Long[sorted.length];
        int count = 0;
        for (int i = 0; i < sorted.length; i++) {
            if (sorted[i] >= 0 && (i == 0 || sorted[i] != sorted[i - 1])) {
                events[count++] = sorted[i];
            }
        }
        return new Anomaly(
                kind,
                ruling,
                Mark.NONE,
                place,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(Arrays.copyOf(events, count)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                text);
    }

    /** Creates an anomaly that no contract allows. */
    public static Anomaly violation(AnomalyKind kind, String place, String text, long... proof) {
        return of(kind, Ruling.FORBIDDEN, place, () -> text, proof);
    }

    /** Returns what it means for the guarantee of its kind. Only a breach can become a consequence. */
    public Role role() {
        return mark.consequence && ruling.role() == Role.BREACH ? Role.CONSEQUENCE : ruling.role();
    }

    /** Returns the number of records or results that it stands for. */
    public long count() {
        return extent.isPresent() ? extent.get().count() : 1;
    }

    /** Returns a copy that follows from another anomaly if the condition holds. It still breaks its guarantee. */
    public Anomaly consequenceIf(boolean condition) {
        Mark marked = new Mark(condition, mark.unproven);
        return new Anomaly(kind, ruling, marked, place, client, offsets, value, events, window, step, extent, text);
    }

    /** Returns a copy of a loss that is unproven if the condition holds. The default requirements then allow it. */
    public Anomaly unprovenIf(boolean condition) {
        Mark marked = new Mark(mark.consequence, condition);
        return new Anomaly(kind, ruling, marked, place, client, offsets, value, events, window, step, extent, text);
    }

    /** Returns a copy that concerns a range of offsets, inclusive; none if the first is negative. */
    public Anomaly at(long firstOffset, long lastOffset) {
        Optional<OffsetRange> range =
                firstOffset < 0 ? Optional.empty() : Optional.of(new OffsetRange(firstOffset, lastOffset));
        return new Anomaly(kind, ruling, mark, place, client, range, value, events, window, step, extent, text);
    }

    /** Returns a copy whose offsets reach to the given one, inclusive. */
    public Anomaly upTo(long lastOffset) {
        return offsets.map(range -> at(range.first(), lastOffset)).orElse(this);
    }

    /** Returns a copy that names the reader that went back. */
    public Anomaly ofClient(String name) {
        return new Anomaly(
                kind, ruling, mark, place, Optional.of(name), offsets, value, events, window, step, extent, text);
    }

    public Anomaly withValue(Optional<Value> affected) {
        return new Anomaly(kind, ruling, mark, place, client, offsets, affected, events, window, step, extent, text);
    }

    /** Returns a copy that shows the faults and elections near a range of events. */
    public Anomaly withContext(long fromEvent, long toEvent) {
        Optional<Window> near = Optional.of(new Window(fromEvent, toEvent));
        return new Anomaly(kind, ruling, mark, place, client, offsets, value, events, near, step, extent, text);
    }

    public Anomaly withStep(FaultyStep faulty) {
        Optional<FaultyStep> known = Optional.of(faulty);
        return new Anomaly(kind, ruling, mark, place, client, offsets, value, events, window, known, extent, text);
    }

    /** Returns a copy whose faulty step has a mechanism, and whose text ends with a clause about it. */
    public Anomaly withMechanism(Mechanism mechanism, String clause) {
        Optional<FaultyStep> explained = step.map(faulty ->
                new FaultyStep(faulty.sequence(), faulty.timeNanos(), faulty.messages(), Optional.of(mechanism)));
        Supplier<String> longer = () -> text.get() + clause;
        return new Anomaly(
                kind, ruling, mark, place, client, offsets, value, events, window, explained, extent, longer);
    }

    /** Returns a copy that is listed by itself, with its own extent. */
    public Anomaly withExtent(Extent own) {
        return new Anomaly(
                kind, ruling, mark, place, client, offsets, value, events, window, step, Optional.of(own), text);
    }

    /** Returns a copy that is listed by itself, as one anomaly at a time in nanoseconds. */
    public Anomaly aloneAt(long nanos) {
        return withExtent(new Extent(place, 1, offsets.stream().toList(), nanos, nanos, nanos, List.of()));
    }
}
