package io.sunder.testkit.history;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All mutators. A kind that has none is named in the tests, with the reason. */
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

    /** In the order of their kinds in reports. */
    static List<Mutator> all() {
        return ALL;
    }

    /** The one that plants a kind. */
    static Optional<Mutator> of(AnomalyKind kind) {
        return ALL.stream().filter(mutator -> mutator.kind() == kind).findFirst();
    }
}
