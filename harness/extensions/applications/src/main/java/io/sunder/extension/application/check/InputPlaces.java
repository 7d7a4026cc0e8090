package io.sunder.extension.application.check;

import io.sunder.extension.application.check.Inputs.Input;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.event.ApplicationResult.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The records that carry the id of an input: in its input topic, in the outputs, and in the topics between programs.
 */
final class InputPlaces {
    private final Inputs inputs;
    private final Map<String, List<Position>> byId = new HashMap<>();
    private final Map<String, NavigableMap<Long, Input>> byPartition = new HashMap<>();

    /** Takes results whose ids are those of inputs. */
    InputPlaces(Inputs inputs, List<ApplicationResult> results) {
        this.inputs = inputs;
        for (ApplicationResult result : results) {
            Optional<Input> input = result.id().flatMap(inputs::withId);
            if (input.isPresent() && result.position().isPresent()) {
                Position place = result.position().get();
                byId.computeIfAbsent(input.get().id().text(), id -> new ArrayList<>())
                        .add(place);
                byPartition
                        .computeIfAbsent(place.partition(), name -> new TreeMap<>())
                        .put(place.offset(), input.get().at(place));
            }
        }
    }

    /** Returns the inputs in a partition, by their offsets there. */
    NavigableMap<Long, Input> in(String partition) {
        return byPartition.getOrDefault(partition, inputs.committed(partition));
    }

    /** Returns the input at each place to which the application has written its id. */
    List<Input> copiesOf(Input input) {
        return byId.getOrDefault(input.id().text(), List.of()).stream()
                .map(input::at)
                .toList();
    }
}
