package io.sunder.testkit.history;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The list of all mutators. The tests list the anomaly kinds that have none, with the reason. */
final class Mutators {
    private static final List<Mutator> ALL = Stream.of(
                    RecordMutators.ALL,
                    ReaderMutators.ALL,
                    SendOrderMutators.ALL,
                    ReplicaMutators.ALL,
                    SceneMutators.ALL)
            .flatMap(List::stream)
            .sorted(Comparator.comparing(Mutator::kind))
            .toList();

    private Mutators() {}

    /** Returns all mutators, in the report order of their kinds. */
    static List<Mutator> all() {
        return ALL;
    }

    /** Returns the mutator for an anomaly kind, if there is one. */
    static Optional<Mutator> of(AnomalyKind kind) {
        return ALL.stream().filter(mutator -> mutator.kind() == kind).findFirst();
    }
}
