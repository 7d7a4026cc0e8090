package io.sunder.histories.check.position;

import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The consumers and groups of a history, including those that have terminated. */
public final class Consumers {
    private static final String UNNAMED = "";

    private final Long2ObjectOpenHashMap<TrackedConsumer> byProcess = new Long2ObjectOpenHashMap<>();
    private final Map<String, ObservedGroup> groups = new LinkedHashMap<>();

    /** Returns the consumer of a process, and adds it if it is new. */
    public TrackedConsumer of(long process) {
        return byProcess.computeIfAbsent(process, TrackedConsumer::new);
    }

    public Optional<TrackedConsumer> find(long process) {
        return Optional.ofNullable(byProcess.get(process));
    }

    public Collection<TrackedConsumer> all() {
        return byProcess.values();
    }

    public Collection<ObservedGroup> groups() {
        return groups.values();
    }

    /** Returns the event's group. An event without a group name refers to the group of its process. */
    public ObservedGroup groupOf(Event event) {
        return find(event.process())
                .filter(any -> event.groupName().isEmpty())
                .flatMap(TrackedConsumer::group)
                .orElseGet(() -> group(event.groupName()));
    }

    /** Returns the group with a name. If there is only one group, events without a group name refer to it. */
    ObservedGroup group(String name) {
        if (groups.size() == 1 && (name.isEmpty() || groups.containsKey(UNNAMED))) {
            ObservedGroup only = groups.values().iterator().next();
            if (!name.isEmpty()) {
                only.name = name;
                groups.clear();
                groups.put(name, only);
            }
            return only;
        }
        return groups.computeIfAbsent(name, ObservedGroup::new);
    }
}
