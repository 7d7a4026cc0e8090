package io.sunder.testkit.metamorphic;

import io.sunder.testkit.history.JsonHistory;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A change that must not affect the safety verdict of the histories to which it applies.
 *
 * @param change returns the changed history, and may modify its argument
 */
record Transformation(String description, Predicate<JsonHistory> appliesTo, UnaryOperator<JsonHistory> change) {
    private static final long HOUR_NANOS = 3_600_000_000_000L;
    private static final Predicate<JsonHistory> ANY = history -> true;
    private static final Predicate<JsonHistory> TIMELESS = history -> !Clocks.matter(history);

    /** The number of transformations at the start of {@link #ALL} that change time. */
    static final int TIME_CHANGES = 4;

    static final List<Transformation> ALL = List.of(
            new Transformation("100 times slower", TIMELESS, history -> Clocks.map(history, nanos -> nanos * 100)),
            new Transformation("100 times faster", TIMELESS, history -> Clocks.map(history, nanos -> nanos / 100)),
            new Transformation("an hour later", ANY, history -> Clocks.map(history, nanos -> nanos + HOUR_NANOS)),
            new Transformation("without times", TIMELESS, Clocks::remove),
            new Transformation("gaps in the index", ANY, history -> history.withIndexes(index -> 1000 * index + 7)),
            new Transformation("other topic names", ANY, Names::renameTopics),
            new Transformation("other process numbers", ANY, Names::renumberProcesses),
            new Transformation("other node names", ANY, Names::renameNodes),
            new Transformation("other node numbers", ANY, Names::renumberNodes),
            new Transformation("faults on other links", ANY, UnrelatedFaults::onLinks),
            new Transformation("faults on other nodes", UnrelatedFaults::nodesAreKnown, UnrelatedFaults::onNodes),
            new Transformation("a config fault", ANY, UnrelatedFaults::onSettings),
            new Transformation("elections of another topic", ANY, UnrelatedFaults::onAnotherTopic));

    @Override
    public String toString() {
        return description;
    }
}
