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

    /** The number of transformations at the start of {@link #ALL} that change time. */
    static final int TIME_CHANGES = 4;

    static final List<Transformation> ALL = List.of(
            new Transformation(
                    "100 times slower",
                    Transformation::isTimeless,
                    history -> Clocks.map(history, nanos -> nanos * 100)),
            new Transformation(
                    "100 times faster",
                    Transformation::isTimeless,
                    history -> Clocks.map(history, nanos -> nanos / 100)),
            new Transformation(
                    "an hour later", history -> true, history -> Clocks.map(history, nanos -> nanos + HOUR_NANOS)),
            new Transformation("without times", Transformation::isTimeless, Clocks::remove),
            new Transformation("other topic names", history -> true, Names::renameTopics),
            new Transformation("other process numbers", history -> true, Names::renumberProcesses),
            new Transformation("other node names", history -> true, Names::renameNodes),
            new Transformation("other node numbers", history -> true, Names::renumberNodes),
            new Transformation("faults on other links", history -> true, UnrelatedFaults::onLinks),
            new Transformation("faults on other nodes", UnrelatedFaults::nodesAreKnown, UnrelatedFaults::onNodes),
            new Transformation("a config fault", history -> true, UnrelatedFaults::onSettings),
            new Transformation("elections of another topic", history -> true, UnrelatedFaults::onAnotherTopic));

    @Override
    public String toString() {
        return description;
    }

    private static boolean isTimeless(JsonHistory history) {
        return !Clocks.matter(history);
    }
}
