package io.sunder.histories.notation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Rewrites a hand-written history as a recorder without any lag would have written it. */
public final class RecordedForm {
    /** What a recorder writes, and an author may leave out. */
    public enum Bound {
        STARTED,
        STATE_AS_OF,
        REPLICA_AS_OF,
        HEAL_INVOKED
    }

    private RecordedForm() {}

    /** Returns the JSON lines of a history with some of the bounds. */
    public static List<String> of(List<String> lines, Set<Bound> bounds) {
        List<ObjectNode> rows = new ArrayList<>();
        lines.forEach(line -> rows.add((ObjectNode) JsonMapper.shared().readTree(line)));
        if (!rows.get(0).has("format")) {
            rows.add(0, JsonMapper.shared().createObjectNode().put("format", "sunder-history/1"));
        }
        if (bounds.contains(Bound.STARTED)) {
            rows.get(0).put("started", "2026-01-01T00:00:00Z");
        }
        rows.stream().skip(1).forEach(row -> addBounds(row, bounds));
        return rows.stream().map(JsonNode::toString).toList();
    }

    private static void addBounds(ObjectNode row, Set<Bound> bounds) {
        if (!(row.path("value") instanceof ObjectNode value)) {
            return;
        }
        if (value.path("phase").asString("").equals("end")) {
            set(value, "heal-invoked", row, bounds.contains(Bound.HEAL_INVOKED));
        }
        for (JsonNode report : value) {
            if (report instanceof ObjectNode state && state.has("isr")) {
                set(state, "as-of", row, bounds.contains(Bound.STATE_AS_OF));
            } else if (report instanceof ObjectNode replica && replica.has("leo") && !replica.has("at")) {
                set(replica, "as-of", row, bounds.contains(Bound.REPLICA_AS_OF));
            }
        }
    }

    private static void set(ObjectNode value, String bound, ObjectNode row, boolean present) {
        if (present) {
            value.putIfAbsent(bound, row.get("index"));
        } else {
            value.remove(bound);
        }
    }
}
