package io.sunder.histories.check.timeline;

import io.sunder.histories.history.Event;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Collects the lifetimes of node processes from the observer's {@code node} events. */
public final class NodeIncarnations {
    /**
     * One run of a node's process.
     *
     * @param startedEvent index of an event that precedes the start
     * @param exitedEvent index of an event that follows the exit, or {@link EventIndex#NEVER}
     */
    public record Incarnation(int node, long startedEvent, long exitedEvent) {}

    private final Map<Integer, NavigableMap<Long, Incarnation>> byNode = new TreeMap<>();

    void onEvent(Event event) {
        JsonNode value = event.partitions();
        if (!value.path("node").canConvertToInt()) {
            return;
        }
        int node = value.path("node").asInt();
        long number = value.path("incarnation").asLong(0);
        Map<Long, Incarnation> all = byNode.computeIfAbsent(node, unused -> new TreeMap<>());
        String state = value.path("state").asString("");
        if (state.equals("started")) {
            all.put(number, new Incarnation(node, event.index(), EventIndex.NEVER));
        } else if (state.equals("exited")) {
            long startedEvent = all.containsKey(number) ? all.get(number).startedEvent() : EventIndex.NONE;
            all.put(number, new Incarnation(node, startedEvent, event.index()));
        }
    }

    /** Returns the ids of the nodes that have a recorded incarnation. */
    public Set<Integer> nodes() {
        return Collections.unmodifiableSet(byNode.keySet());
    }

    /** Returns a node's incarnations in order. */
    public List<Incarnation> of(int node) {
        return List.copyOf(byNode.getOrDefault(node, Collections.emptyNavigableMap()).values());
    }
}
