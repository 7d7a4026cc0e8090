package io.sunder.testkit.history;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Plants one kind of anomaly in a valid history.
 *
 * @param anomalyClass the expected class of the finding under the history's contract
 * @param fits selects the applicable shapes; the contract must forbid the anomaly, or allow it for an allowed class
 * @param change plants the anomaly
 */
record Mutator(AnomalyKind kind, AnomalyClass anomalyClass, Predicate<HistoryShape> fits, Change change) {
    /** Modifies a valid history at a random location. Returns the location, or empty if there is no suitable one. */
    interface Change {
        Optional<Location> applyTo(HistoryEditor history);
    }

    /** Returns a mutator that violates a contract under which all acknowledged records are kept. */
    static Mutator violation(AnomalyKind kind, Change change) {
        return new Mutator(kind, AnomalyClass.VIOLATION, HistoryShape::keepsEverything, change);
    }

    /** Returns a copy that is restricted to matching shapes. */
    Mutator where(Predicate<HistoryShape> shape) {
        return new Mutator(kind, anomalyClass, fits.and(shape), change);
    }

    /** Returns a copy that expects a different anomaly class. */
    Mutator as(AnomalyClass other) {
        return new Mutator(kind, other, fits, change);
    }

    boolean suits(HistoryShape shape) {
        return fits.test(shape);
    }

    /** Returns a mutated copy of a valid history, or empty if it has no suitable location. */
    Optional<Mutation> mutate(GeneratedHistory history, Random random) {
        HistoryEditor edits = new HistoryEditor(history, random);
        return change.applyTo(edits)
                .map(location -> new Mutation(edits.toHistory(), new Planted(kind, anomalyClass, location)));
    }

    /** A mutated history and the anomaly that must be found in it. */
    record Mutation(GeneratedHistory history, Planted planted) {}

    /**
     * The location that a finding must report. If a set has several elements, the finding may report any of them.
     *
     * @param partitions the partitions; several for a cycle, for example
     * @param offsets the offsets; several for the copies of a duplicate, for example
     * @param values the values; empty if the finding reports none
     */
    record Location(Set<String> partitions, Set<Long> offsets, Set<Long> values) {
        Location {
            partitions = Set.copyOf(partitions);
            offsets = Set.copyOf(offsets);
            values = Set.copyOf(values);
            if (partitions.isEmpty() || offsets.isEmpty()) {
                throw new IllegalArgumentException("a planted anomaly needs a partition and an offset");
            }
        }

        Location(String partition, long offset, Set<Long> values) {
            this(Set.of(partition), Set.of(offset), values);
        }

        Location(String partition, long offset, long value) {
            this(partition, offset, Set.of(value));
        }
    }

    /** The single finding that a mutated history must produce. */
    record Planted(AnomalyKind kind, AnomalyClass anomalyClass, Location location) {
        /** Returns whether an example of the expected kind and class is at the planted location. */
        boolean isAt(AnomalyExample found) {
            boolean where = found.offset().isPresent()
                    && location.offsets.contains(found.offset().getAsLong());
            boolean valueMatches = found.value().isEmpty()
                    ? location.values.isEmpty()
                    : location.values.contains(Long.valueOf(found.value().get().text()));
            return location.partitions.contains(found.partition()) && where && valueMatches;
        }

        /** Returns a description such as {@code lost-write (violation) at orders-0 offset 12 value 40}. */
        @Override
        public String toString() {
            return kind.json() + " (" + anomalyClass.json() + ") at "
                    + String.join(" or ", new TreeSet<>(location.partitions))
                    + " offset " + describe(location.offsets)
                    + (location.values.isEmpty() ? "" : " value " + describe(location.values));
        }

        private static String describe(Set<Long> alternatives) {
            return String.join(
                    " or ",
                    new TreeSet<>(alternatives).stream().map(String::valueOf).toList());
        }
    }
}
