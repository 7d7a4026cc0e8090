package io.sunder.testkit.metamorphic;

import static io.sunder.testkit.history.JsonHistory.has;
import static io.sunder.testkit.history.JsonHistory.object;

import io.sunder.testkit.history.JsonHistory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Adds faults that affect no partition of a history. They last from the first event until the final read. Nodes 901 and
 * 902, and the topic {@code unrelated}, appear nowhere else.
 */
final class UnrelatedFaults {
    private static final int INDEX_FACTOR = 10;

    private UnrelatedFaults() {}

    static JsonHistory onLinks(JsonHistory history) {
        String links = "[\"901>902\",\"902>901\"]";
        JsonHistory delayed = add(history, "delay", links, "{\"partition\":" + links + "}");
        return add(delayed, "cut", links, "{\"partition\":" + links + ",\"controller-partition\":[901]}");
    }

    static JsonHistory onNodes(JsonHistory history) {
        JsonHistory wiped = add(
                history, "wipe", "[\"broker-901\",\"broker-902\"]", "{\"crash\":[901,902],\"data-loss\":[901,902]}");
        return add(wiped, "pause", "[\"broker-903\"]", "{\"pause\":[903]}");
    }

    /**
     * Returns whether the history shows which nodes have its replicas. Otherwise any node may have one, or may be the
     * coordinator of its groups.
     */
    static boolean nodesAreKnown(JsonHistory history) {
        Predicate<String> observed = partition -> history.events().stream()
                .anyMatch(event -> event.path("value").path(partition).has("isr"));
        boolean hasGroup = history.events().stream().anyMatch(event -> has(event, "f", "subscribe"));
        return Names.partitions(history).stream().allMatch(observed)
                && (!hasGroup || observed.test("__consumer_offsets-0"));
    }

    static JsonHistory onSettings(JsonHistory history) {
        return add(history, "config", "[\"broker-1\",\"broker-2\",\"broker-3\"]", "{}");
    }

    /** Reassigns another topic, and elects its leaders uncleanly on the brokers that the history uses. */
    static JsonHistory onAnotherTopic(JsonHistory history) {
        String partition = "[\"unrelated-0\"]";
        JsonHistory changed = add(
                history,
                "elect",
                partition,
                "{\"unclean-election\":" + partition + ",\"reassignment\":" + partition + "}");
        List<Long> indexes = changed.events().stream().map(JsonHistory::index).toList();
        int step = Math.max(2, indexes.size() / 100);
        String row = "{\"process\":\"observer\",\"type\":\"info\",\"f\":\"cluster\","
                + "\"value\":{\"unrelated-0\":{\"leader\":%d,\"epoch\":%d,\"isr\":[%1$d]}}}";
        for (int epoch = 0; epoch * step < indexes.size(); epoch++) {
            changed.insertAfter(indexes.get(epoch * step), object(row.formatted(1 + epoch % 3, epoch)));
        }
        return changed;
    }

    private static JsonHistory add(JsonHistory original, String kind, String targets, String effects) {
        JsonHistory history = original.withIndexes(index -> index * INDEX_FACTOR);
        String row = "{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"%s\",\"value\":"
                + "{\"id\":\"unrelated-%1$s\",\"targets\":%s,\"phase\":\"%s\",%s}}";
        long healAfterEvent = beforeFinalRead(history);
        long firstEvent = JsonHistory.index(history.events().iterator().next());
        history.insertAfter(firstEvent, object(row.formatted(kind, targets, "begin", "\"effects\":" + effects)));
        history.insertAfter(firstEvent, object(row.formatted(kind, targets, "witness", "\"witness\":\"measured\"")));
        history.insertAfter(healAfterEvent, object(row.formatted(kind, targets, "end", "\"witness\":\"measured\"")));
        return history;
    }

    /** Returns the last event after which a heal leaves the final read intact. */
    private static long beforeFinalRead(JsonHistory history) {
        long finalRead = Math.min(
                lastInvocation(history, event -> has(event, "f", "end-offsets")).orElse(Long.MAX_VALUE),
                lastInvocation(history, event -> event.has("seek-to-beginning?"))
                        .orElse(Long.MAX_VALUE));
        long firstEvent = JsonHistory.index(history.events().iterator().next());
        long limit = Math.min(finalRead, firstOfLastReplicaReads(history));
        return history.events().stream()
                .mapToLong(JsonHistory::index)
                .filter(index -> index < limit)
                .max()
                .orElse(firstEvent);
    }

    private static long firstOfLastReplicaReads(JsonHistory history) {
        Map<JsonNode, Long> lastByReplica = new HashMap<>();
        for (JsonNode event : history.events()) {
            if (has(event, "type", "invoke") && has(event, "f", "replica-read")) {
                lastByReplica.put(event.path("value").path("replica"), JsonHistory.index(event));
            }
        }
        return lastByReplica.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
    }

    private static OptionalLong lastInvocation(JsonHistory history, Predicate<JsonNode> selected) {
        return history.events().stream()
                .filter(event -> has(event, "type", "invoke") && selected.test(event))
                .mapToLong(JsonHistory::index)
                .max();
    }
}
