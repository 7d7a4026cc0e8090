package io.sunder.histories.explain;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.RequirementsJson;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.HistoryLines;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes the selected events of a history, unchanged except for the records that the selection omits. */
final class SliceWriter implements HistoryLines.Visitor {
    private static final JsonMapper MAPPER = new JsonMapper();

    /** The event field that counts the records that a slice omitted. */
    static final String LEFT_OUT = "left-out";

    private final OutputStream out;
    private final Selection selection;
    private final HistoryIndex historyIndex;
    private final ObjectNode origin;
    private final PolledEpochs epochs = new PolledEpochs();
    private long leftOut;
    private long lastIndex;
    private boolean originWritten;

    private SliceWriter(OutputStream out, Selection selection, HistoryIndex historyIndex, ObjectNode origin) {
        this.out = out;
        this.selection = selection;
        this.historyIndex = historyIndex;
        this.origin = origin;
    }

    /**
     * Writes a slice. It ends with the evidence that the history itself lacks.
     *
     * @param origin describes the source history and the finding; it is added to the header, or to the first event of
     *     a history without a header, because such a history is checked differently
     */
    static void write(Path history, HistoryIndex historyIndex, Selection selection, ObjectNode origin, Path slice)
            throws IOException {
        try (OutputStream out = HistoryLines.create(slice)) {
            SliceWriter writer = new SliceWriter(out, selection, historyIndex, origin);
            HistoryLines.read(history, writer);
            for (MissingEvidence missing : historyIndex.missingEvidence()) {
                writer.line(EventJson.row(missing, ++writer.lastIndex));
            }
        }
    }

    @Override
    public void header(byte[] bytes, int length) throws IOException {
        ObjectNode header = (ObjectNode) MAPPER.readTree(bytes, 0, length);
        RequirementsJson.write(historyIndex.requirements(), header);
        header.set("slice", origin);
        originWritten = true;
        line(header);
    }

    @Override
    public void event(long index, byte[] bytes, int length) throws IOException {
        lastIndex = index;
        if (!selection.keepsEvent(index)) {
            if (new String(bytes, 0, length, StandardCharsets.ISO_8859_1).contains(PolledEpochs.FIELD)) {
                epochs.follow(MAPPER.readTree(bytes, 0, length), (partition, value) -> false);
            }
            return;
        }
        ObjectNode event = (ObjectNode) MAPPER.readTree(bytes, 0, length);
        boolean changed = false;
        if (carriesRecords(event)) {
            boolean restated = restateEpochs(event);
            changed = removeUnselected(event) || restated;
        }
        if (!originWritten) {
            originWritten = true;
            line(event.set("slice", origin));
        } else if (changed) {
            line(event);
        } else {
            out.write(bytes, 0, length);
            out.write('\n');
        }
    }

    /** Replaces the event's leader epochs with those of the selected records, and returns whether they differ. */
    private boolean restateEpochs(ObjectNode event) {
        ObjectNode restated = epochs.follow(event, this::keeps);
        if (restated.isEmpty()) {
            return event.remove(PolledEpochs.FIELD) != null;
        }
        return !restated.equals(event.replace(PolledEpochs.FIELD, restated));
    }

    private static boolean carriesRecords(ObjectNode event) {
        String f = event.path("f").asString("");
        return event.path("process").isIntegralNumber() && (f.equals("send") || f.equals("poll") || f.equals("txn"));
    }

    private void line(JsonNode node) throws IOException {
        out.write(MAPPER.writeValueAsBytes(node));
        out.write('\n');
    }

    /**
     * Removes unselected records from the sends and poll results of an event, and returns whether there were any. The
     * event keeps its shape, and its {@code left-out} field counts the removed records.
     */
    private boolean removeUnselected(ObjectNode event) {
        leftOut = 0;
        if (event.get("value") instanceof ArrayNode microOps) {
            ArrayNode kept = JsonNodeFactory.instance.arrayNode();
            microOps.forEach(microOp -> microOp(microOp, kept));
            event.set("value", kept);
        }
        if (leftOut > 0) {
            event.put(LEFT_OUT, leftOut + event.path(LEFT_OUT).asLong(0));
        }
        return leftOut > 0;
    }

    private void microOp(JsonNode microOp, ArrayNode kept) {
        if (microOp.path(0).asString("").equals("send")) {
            JsonNode sent = microOp.path(2);
            if (keeps(microOp.path(1).asString(""), sent.isArray() ? sent.path(1) : sent)) {
                kept.add(microOp);
            } else {
                leftOut++;
            }
            return;
        }
        if (microOp.path(1) instanceof ObjectNode polled) {
            List<String> emptied = new ArrayList<>();
            for (Map.Entry<String, JsonNode> group : polled.properties()) {
                if (group.getValue() instanceof ArrayNode records && records(group.getKey(), records)) {
                    emptied.add(group.getKey());
                }
            }
            emptied.forEach(polled::remove);
        }
        kept.add(microOp);
    }

    /** Filters the records of one partition, and returns whether none remain. */
    private boolean records(String partition, ArrayNode records) {
        List<JsonNode> kept = new ArrayList<>();
        for (JsonNode polled : records) {
            if (keeps(partition, polled.path(1))) {
                kept.add(polled);
            }
        }
        leftOut += records.size() - kept.size();
        records.removeAll();
        records.addAll(kept);
        return kept.isEmpty();
    }

    private boolean keeps(String partition, JsonNode value) {
        long id = historyIndex.values().of(value.asString(""), value.isIntegralNumber());
        return selection.keepsRecord(historyIndex.partitionIds().id(partition), id);
    }
}
