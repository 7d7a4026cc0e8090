package io.sunder.testkit.planted;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.testkit.history.JsonHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Plants violations in copies of one run's history. Partitions are independent, so each copy has one in each. */
final class PlantedRun {
    /** Leaves room for inserted events. Reported event indexes are those of the run times this factor. */
    private static final int INDEX_FACTOR = 100;

    private static final long FIRST_UNUSED_NUMBER = 1_000_000_000;

    /** A planted violation, and the violations that the checker reported in its partition. */
    record Result(String place, boolean forbidden, List<AnomalyKind> reported) {
        boolean missed() {
            return reported.isEmpty();
        }
    }

    private final String name;
    private final JsonHistory history;
    private final List<PartitionHistory> partitions;
    private final Function<JsonHistory, Verdict> checker;

    PlantedRun(String name, JsonHistory recorded, Function<JsonHistory, Verdict> checker) {
        this.name = name;
        this.history = recorded.withIndexes(index -> index * INDEX_FACTOR);
        this.partitions = PartitionHistory.of(history);
        this.checker = checker;
    }

    /** Returns the verdict after a rewrite of all reads and positions that changes nothing. */
    Verdict control() {
        JsonHistory copy = history.copy();
        for (PartitionHistory partition : partitions) {
            PartitionEditor editor = new PartitionEditor(copy, partition, () -> FIRST_UNUSED_NUMBER);
            editor.editReads(event -> true, records -> records);
            editor.mapPositions(offset -> offset);
        }
        return checker.apply(copy);
    }

    /** Plants one kind at up to {@code placesPerPartition} random places of each partition. */
    List<Result> plant(PlantKind kind, int placesPerPartition, Random random) {
        List<Map<PartitionHistory, Plant>> copies = new ArrayList<>();
        for (PartitionHistory partition : partitions) {
            List<Plant> places = kind.places().apply(partition).collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(places, random);
            for (int i = 0; i < Math.min(placesPerPartition, places.size()); i++) {
                if (i == copies.size()) {
                    copies.add(new LinkedHashMap<>());
                }
                copies.get(i).put(partition, places.get(i));
            }
        }
        return copies.stream().flatMap(plants -> check(plants).stream()).toList();
    }

    private List<Result> check(Map<PartitionHistory, Plant> plants) {
        JsonHistory copy = history.copy();
        AtomicLong unused = new AtomicLong(FIRST_UNUSED_NUMBER);
        plants.forEach((partition, plant) ->
                plant.edit().accept(new PartitionEditor(copy, partition, unused::getAndIncrement)));
        Verdict verdict = checker.apply(copy);
        List<Result> results = new ArrayList<>();
        plants.forEach((partition, plant) -> results.add(new Result(
                name + ", " + partition.name + ", " + plant.place(),
                plant.forbidden().getAsBoolean(),
                verdict.violations().stream()
                        .filter(findings -> findings.byPartition().containsKey(partition.name))
                        .map(findings -> findings.kind())
                        .toList())));
        return results;
    }
}
