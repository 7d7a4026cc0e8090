package io.sunder.testkit.metamorphic;

import static io.sunder.testkit.history.JsonHistory.has;

import io.sunder.testkit.history.JsonHistory;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/** Changes to the times of a history, which keep the order of its events. */
final class Clocks {
    private static final Set<String> TIME_FIELDS = Set.of("time", "at", "from", "to");

    private Clocks() {}

    static JsonHistory map(JsonHistory history, LongUnaryOperator nanos) {
        history.events().forEach(event -> JsonHistory.mapFields(event, TIME_FIELDS, nanos));
        return history;
    }

    static JsonHistory remove(JsonHistory history) {
        for (ObjectNode event : history.events()) {
            event.remove("time");
            event.findParents("at").forEach(row -> ((ObjectNode) row).remove("at"));
        }
        return history;
    }

    /** Returns whether one of Kafka's own time settings applies: {@code retention.ms}, or the lock of a share group. */
    static boolean matter(JsonHistory history) {
        return history.header().stream()
                .anyMatch(header -> header.findValues("retention-ms").stream().anyMatch(ms -> ms.asLong() >= 0)
                        || has(header.path("contract"), "assignment", "share"));
    }
}
