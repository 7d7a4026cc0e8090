package io.sunder.histories.explain;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Restates the leader epochs of the records that a slice keeps. A history states an epoch only where it changes, which
 * may be at a record or in a poll that the slice omits.
 */
final class PolledEpochs {
    static final String FIELD = "leader-epochs";

    private record Reader(long process, String partition) {}

    private final Map<Reader, Integer> inHistory = new HashMap<>();
    private final Map<Reader, Integer> inSlice = new HashMap<>();

    /**
     * Follows an event of the history, and returns its {@code leader-epochs} in the slice, which may be empty. Must be
     * called for each event that is kept or has the field.
     *
     * @param kept returns whether the slice has a record, given its partition and value
     */
    ObjectNode follow(JsonNode event, BiPredicate<String, JsonNode> kept) {
        ObjectNode restated = JsonNodeFactory.instance.objectNode();
        for (JsonNode microOp : event.path("value")) {
            for (Map.Entry<String, JsonNode> polled : microOp.path(1).properties()) {
                Reader reader = new Reader(event.path("process").asLong(), polled.getKey());
                JsonNode changes = event.path(FIELD).path(reader.partition);
                int next = 0;
                for (JsonNode polledRecord : polled.getValue()) {
                    if (next < changes.size() && changes.path(next).path(1).equals(polledRecord.path(0))) {
                        inHistory.put(reader, changes.path(next++).path(0).asInt());
                        inSlice.remove(reader);
                    }
                    Integer epoch = inHistory.get(reader);
                    if (epoch != null
                            && kept.test(reader.partition, polledRecord.path(1))
                            && !epoch.equals(inSlice.put(reader, epoch))) {
                        restated.withArrayProperty(reader.partition)
                                .addArray()
                                .add(epoch)
                                .add(polledRecord.path(0));
                    }
                }
            }
        }
        return restated;
    }
}
