package io.sunder.histories.verdict;

import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The findings of one kind and one class.
 *
 * @param kind which anomaly
 * @param anomalyClass what it means under the contract
 * @param count how many there are
 * @param byKey how many of them each topic-partition has
 * @param around how many of those that were looked at were around each fault and each election, in words
 * @param lookedAt how many were looked at for that; all, unless there are very many
 * @param examples the first of them, as many as were asked for
 * @param extents all of them, put together by partition and cause; none for notes
 */
public record Findings(
        AnomalyKind kind,
        AnomalyClass anomalyClass,
        long count,
        Map<String, Long> byKey,
        Map<String, Long> around,
        long lookedAt,
        List<AnomalyExample> examples,
        List<Extent> extents) {
    /**
     * One finding by itself.
     *
     * @param kind which anomaly
     * @param anomalyClass what it means under the contract
     * @param example where, what and why
     */
    public record Finding(AnomalyKind kind, AnomalyClass anomalyClass, AnomalyExample example) {}

    /**
     * One anomaly with its evidence.
     *
     * @param key the topic-partition
     * @param offset where, if an offset is known
     * @param value what, if a value is known
     * @param events indexes of the events that prove it, ascending
     * @param explanation one sentence that a person understands
     * @param clause the clause of the contract that allows it; empty for violations
     * @param around the faults and elections active around it, one phrase each
     */
    public record AnomalyExample(
            String key,
            OptionalLong offset,
            Optional<RecordValue> value,
            List<Long> events,
            String explanation,
            Optional<String> clause,
            List<String> around) {
        public AnomalyExample {
            events = List.copyOf(events);
            around = List.copyOf(around);
        }
    }

    /**
     * A record's value as a history shows it.
     *
     * @param text its digits or its characters
     * @param integer whether it is an integer, else a string
     */
    public record RecordValue(String text, boolean integer) {
        public static RecordValue of(long value) {
            return new RecordValue(Long.toString(value), true);
        }

        public static RecordValue of(String value) {
            return new RecordValue(value, false);
        }

        /** For explanations: integers plain, strings quoted. */
        @Override
        public String toString() {
            return integer ? text : '"' + text + '"';
        }
    }

    /** How many examples are kept if nobody asks for more; the count is never capped. */
    public static final int DEFAULT_EXAMPLES = 10;

    public Findings {
        byKey = Collections.unmodifiableMap(new TreeMap<>(byKey));
        around = Collections.unmodifiableMap(new TreeMap<>(around));
        examples = List.copyOf(examples);
        extents = List.copyOf(extents);
        if (examples.size() > count) {
            throw new IllegalArgumentException(examples.size() + " examples of " + count + " findings");
        }
    }

    /** How many there are beyond a number of examples. */
    public long beyond(int shown) {
        return count - Math.min(shown, examples.size());
    }
}
