package io.sunder.testkit.history;

import java.util.Comparator;
import java.util.List;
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
}
