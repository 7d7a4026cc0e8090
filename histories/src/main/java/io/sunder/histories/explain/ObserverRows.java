package io.sunder.histories.explain;

import io.sunder.histories.history.Event;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Selects the observer events that a slice needs. For each source, these are the first event of a state, the first one
 * from each reporter, and the last confirmation, whose {@code as-of} bounds the next change.
 */
final class ObserverRows {
    private static final long NONE = -1;

    /** The brokers' metadata, the controller or one replica, for one partition. */
    private record Source(String partition, String f, JsonNode replica) {}

    /** Consecutive events of a source with the same state. */
    private static final class Series {
        private final List<JsonNode> state;
        private final Set<JsonNode> reporters = new HashSet<>();
        private long confirmedEvent = NONE;

        Series(List<JsonNode> state) {
            this.state = state;
        }
    }

    private final Map<Source, Series> current = new HashMap<>();
    private final LongArrayList selected = new LongArrayList();

    /** Considers what an observer event reports about a partition. */
    void add(Event event, String partition) {
        JsonNode row = event.partitions().path(partition);
        if (row.has("at") || row.has("gap")) {
            selected.add(event.index());
        }
        if (row.isMissingNode() || row.has("at") || (row.has("replica") && !row.has("epoch"))) {
            return;
        }
        Source source = new Source(partition, event.f(), row.path("replica"));
        List<JsonNode> state = List.of(row.path("leader"), row.path("epoch"), row.path("isr"), row.path("elr"));
        Series series = current.get(source);
        if (series == null || !series.state.equals(state)) {
            if (series != null && series.confirmedEvent != NONE) {
                selected.add(series.confirmedEvent);
            }
            series = new Series(state);
            current.put(source, series);
            selected.add(event.index());
        }
        if (series.reporters.addAll(row.path("reported-by").valueStream().toList())) {
            selected.add(event.index());
        }
        if (row.has("as-of") || !event.isFromController()) {
            series.confirmedEvent = event.index();
        }
    }

    /** Returns the indexes of the selected events, unordered and possibly repeated. */
    LongArrayList events() {
        LongArrayList events = new LongArrayList(selected);
        current.values().stream()
                .filter(series -> series.confirmedEvent != NONE)
                .forEach(series -> events.add(series.confirmedEvent));
        return events;
    }
}
