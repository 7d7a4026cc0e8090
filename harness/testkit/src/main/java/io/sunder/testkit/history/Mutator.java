package io.sunder.testkit.history;

import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Plants one kind of anomaly.
 *
 * @param anomalyClass what the finding means under the history's contract
 * @param fits whether histories of a shape are fit for it: the contract must forbid (or, of allowed kinds, allow) the anomaly
 * @param damage plants it
 */
record Mutator(AnomalyKind kind, AnomalyClass anomalyClass, Predicate<HistoryShape> fits, Damage damage) {
    /** Damages a valid history at a place that chance chooses, and says where; empty if it has no fitting place. */
    interface Damage {
        Optional<Place> in(Edits history);
    }

    /** A violation of a contract that keeps everything. */
    static Mutator violation(AnomalyKind kind, Damage damage) {
        return new Mutator(kind, AnomalyClass.VIOLATION, HistoryShape::keepsEverything, damage);
    }

    /** The same for fewer shapes. */
    Mutator where(Predicate<HistoryShape> shape) {
        return new Mutator(kind, anomalyClass, fits.and(shape), damage);
    }

    /** The same where the finding is no violation. */
    Mutator as(AnomalyClass other) {
        return new Mutator(kind, other, fits, damage);
    }

    boolean suits(HistoryShape shape) {
        return fits.test(shape);
    }

    /** A damaged copy of a valid history; empty if it has no fitting place. */
    Optional<Mutation> mutate(DrawnHistory history, Random random) {
        Edits edits = new Edits(history, random);
        return damage.in(edits).map(place -> new Mutation(edits.done(), new Planted(kind, anomalyClass, place)));
    }

    /** A damaged history and what must be found in it. */
    record Mutation(DrawnHistory history, Planted planted) {}

    /**
     * What a finding names.
     *
     * @param keys the topic-partition; more than one where the finding may name either, as of a cycle
     * @param offsets where; more than one where the finding may name either, as of two copies of a record
     * @param values what; more than one where the finding may name either, empty where it names none
     */
    record Place(Set<String> keys, Set<Long> offsets, Set<Long> values) {
        Place {
            keys = Set.copyOf(keys);
            offsets = Set.copyOf(offsets);
            values = Set.copyOf(values);
            if (keys.isEmpty() || offsets.isEmpty()) {
                throw new IllegalArgumentException("a planted anomaly has a place");
            }
        }

        Place(String key, long offset, Set<Long> values) {
            this(Set.of(key), Set.of(offset), values);
        }

        Place(String key, long offset, long value) {
            this(key, offset, Set.of(value));
        }
    }

    /** The one finding that a damaged history must give. */
    record Planted(AnomalyKind kind, AnomalyClass anomalyClass, Place place) {
        /** Whether a finding of that kind and class is this one. */
        boolean isAt(AnomalyExample found) {
            boolean where = found.offset().isPresent()
                    && place.offsets.contains(found.offset().getAsLong());
            boolean what = found.value().isEmpty()
                    ? place.values.isEmpty()
                    : place.values.contains(Long.valueOf(found.value().get().text()));
            return place.keys.contains(found.key()) && where && what;
        }

        /** For people: {@code lost-write (violation) at orders-0 offset 12 value 40}. */
        @Override
        public String toString() {
            return kind.json() + " (" + anomalyClass.json() + ") at " + String.join(" or ", new TreeSet<>(place.keys))
                    + " offset " + words(place.offsets)
                    + (place.values.isEmpty() ? "" : " value " + words(place.values));
        }

        private static String words(Set<Long> either) {
            return String.join(
                    " or ", new TreeSet<>(either).stream().map(String::valueOf).toList());
        }
    }
}
