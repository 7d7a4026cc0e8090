package io.sunder.extension.application.check;

import io.sunder.extension.application.check.Inputs.Input;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.event.ApplicationResult.Position;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that the results of one input key appear in the order of their inputs. Only inputs of one partition have an
 * order, and only results in one output partition or in a sink.
 *
 * <p>Redelivery repeats results, and a former owner of a partition can write its copies late. The order therefore holds
 * if one copy of each result can be chosen so that the chosen copies are in the order of their inputs.
 */
final class ResultOrder {
    /** The results whose order is defined. */
    private record Sequence(String inputPartition, long key, Optional<String> outputPartition) {}

    /** The places of an input's results in the list of all results. */
    private record Copies(Input input, NavigableSet<Integer> places) {}

    private final List<Recorded<ApplicationResult>> results;
    private final Map<Sequence, SortedMap<Long, Copies>> sequences = new LinkedHashMap<>();

    ResultOrder(List<Recorded<ApplicationResult>> results, ResultComparison comparison) {
        this.results = results;
        for (int place = 0; place < results.size(); place++) {
            ApplicationResult result = results.get(place).value();
            Optional<Input> ordered = comparison
                    .inputOf(result.id())
                    .filter(input -> input.fate() == Inputs.Fate.COMMITTED
                            && input.copies() == 1
                            && !input.mayHaveMoreCopies()
                            && input.key() != Event.NO_RECORD_KEY);
            if (ordered.isPresent()) {
                Input input = ordered.get();
                sequences
                        .computeIfAbsent(
                                new Sequence(
                                        input.partition(),
                                        input.key(),
                                        result.position().map(Position::partition)),
                                any -> new TreeMap<>())
                        .computeIfAbsent(input.offset(), any -> new Copies(input, new TreeSet<>()))
                        .places
                        .add(place);
            }
        }
    }

    /** Returns the number of inputs whose result must follow that of another. */
    long comparisons() {
        return sequences.values().stream()
                .mapToLong(byOffset -> byOffset.size() - 1)
                .sum();
    }

    List<ResultDifference> anomalies() {
        List<ResultDifference> anomalies = new ArrayList<>();
        sequences.values().forEach(byOffset -> check(List.copyOf(byOffset.values()), anomalies));
        return anomalies;
    }

    /** Choosing the earliest possible copy of each result leaves the most choices for the later ones. */
    private void check(List<Copies> inInputOrder, List<ResultDifference> anomalies) {
        Copies previous = inInputOrder.get(0);
        int chosen = -1;
        for (Copies copies : inInputOrder) {
            Integer next = copies.places.higher(chosen);
            if (next == null) {
                anomalies.add(
                        anomaly(copies.input, results.get(copies.places.last()), previous.input, results.get(chosen)));
            } else {
                chosen = next;
                previous = copies;
            }
        }
    }

    private static ResultDifference anomaly(
            Input later, Recorded<ApplicationResult> early, Input earlier, Recorded<ApplicationResult> late) {
        String description = "the result for " + later.describe() + at(early) + " precedes that for offset "
                + earlier.offset() + at(late) + ", which has the same key";
        return new ResultDifference(
                AnomalyKind.REORDERED_RESULT,
                Ruling.FORBIDDEN,
                Optional.of(later),
                List.of(early, late),
                1,
                description);
    }

    private static String at(Recorded<ApplicationResult> result) {
        return result.value()
                .position()
                .map(position -> " (at " + position.describe() + ")")
                .orElse("");
    }
}
