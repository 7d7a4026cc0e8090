package io.sunder.histories.verdict;

import io.sunder.histories.history.Guarantee;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The anomalies that a user names: those of one {@link AnomalyKind}, or all that break a guarantee. */
public sealed interface AnomalySelector permits AnomalyKind, AnomalySelector.OfGuarantee {
    /** Returns the name used in files and on the command line. */
    String json();

    /** Returns the guarantee that the selected anomalies break. */
    Guarantee guarantee();

    /** Returns whether anomalies of a kind are selected. */
    boolean includes(AnomalyKind kind);

    /** Selects all anomalies that break a guarantee. */
    record OfGuarantee(Guarantee guarantee) implements AnomalySelector {
        @Override
        public String json() {
            return guarantee.json();
        }

        @Override
        public boolean includes(AnomalyKind kind) {
            return kind.guarantee() == guarantee;
        }
    }

    /** Returns the guarantees, and then the kinds. */
    static List<AnomalySelector> all() {
        return Stream.<AnomalySelector>concat(
                        Arrays.stream(Guarantee.values()).map(OfGuarantee::new), Arrays.stream(AnomalyKind.values()))
                .toList();
    }

    /** Returns the guarantee or the kind with this name, or empty if there is none. */
    static Optional<AnomalySelector> named(String json) {
        return all().stream().filter(one -> one.json().equals(json)).findFirst();
    }

    /** Returns the selectors in the order of {@link #all}. */
    static Set<AnomalySelector> sorted(Set<AnomalySelector> selectors) {
        return Collections.unmodifiableSet(
                new LinkedHashSet<>(all().stream().filter(selectors::contains).toList()));
    }
}
