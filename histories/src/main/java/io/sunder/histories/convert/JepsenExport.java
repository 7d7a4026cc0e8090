package io.sunder.histories.convert;

import static io.sunder.histories.convert.merge.ImportedEvents.NODES;

import io.sunder.histories.history.SourceProfile;
import io.sunder.histories.history.read.EventParser;
import io.sunder.histories.history.read.Rows;
import io.sunder.histories.history.write.EdnWriter;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes rows as the operations that {@code jepsen.history} requires: each has an index, and each completion of a
 * client has an invocation. Sunder can read all evidence back:
 *
 * <ul>
 *   <li>The header becomes a field of the first operation.
 *   <li>A crash gets an invocation, which shifts the later indexes and the references to them.
 *   <li>A rebalance is added to the {@code rebalance-log} of the operation in which it occurred. Its own event remains,
 *       with a process that Jepsen does not take for a client.
 * </ul>
 */
final class JepsenExport implements Rows.Handler {
    private static final String REBALANCE_LOG = "rebalance-log";

    /** The fields whose value is an event index, in an event or anywhere in the value of an observer or the nemesis. */
    private static final List<String> INDEX_FIELDS =
            List.of("index", "commit-invoked", "heal-invoked", "as-of", "not-before");

    private final EdnWriter out;
    /** The rebalances during the open operation of each client. */
    private final Map<Long, ArrayNode> open = new HashMap<>();
    /** The original indexes of the crashes that got an invocation, in ascending order. */
    private final LongArrayList crashes = new LongArrayList();

    private JsonNode header = NODES.nullNode();
    private boolean started;
    private long time;

    JepsenExport(EdnWriter out) {
        this.out = out;
    }

    @Override
    public void row(JsonParser parser, boolean first) {
        ObjectNode row = Rows.tree(parser);
        if (first && row.has("format")) {
            header = row;
            return;
        }
        time = row.path("time").isIntegralNumber() ? row.get("time").asLong(time) : time;
        row.putIfAbsent("time", NODES.numberNode(time));
        long index = row.path("index").asLong(-1);
        if (!crashes.isEmpty()) {
            shiftIndexes(row);
        }
        if (row.path("process").isIntegralNumber() && row.get("process").canConvertToLong()) {
            ofClient(row, row.get("process").asLong(), index);
        }
        write(row);
    }

    private void ofClient(ObjectNode row, long process, long index) {
        String type = row.path("type").asString("");
        String f = row.path("f").asString("");
        if (type.equals("invoke")) {
            open.put(process, NODES.arrayNode());
        } else if (f.equals("rebalance") && type.equals("info")) {
            log(row.path("value"), open.getOrDefault(process, NODES.arrayNode()));
            row.put("process", EventParser.MEMBER + process);
        } else if (open.containsKey(process)) {
            ArrayNode log = open.remove(process);
            if (!log.isEmpty()) {
                row.putIfAbsent(REBALANCE_LOG, log);
            }
        } else if (f.equals("crash")) {
            write(row.deepCopy().put("type", "invoke").without("error"));
            row.put("index", row.path("index").asLong(-1) + 1);
            crashes.add(index);
        }
    }

    private static void log(JsonNode rebalance, ArrayNode log) {
        for (String type : List.of("lost", "revoked", "assigned")) {
            JsonNode partitions = rebalance.path(type);
            if (!partitions.isEmpty()) {
                ArrayNode keys = log.addObject().put("type", type).putArray("keys");
                // The assigned partitions are a map to their offsets, and the others a list.
                partitions.propertyNames().forEach(name -> keys.add(EdnWriter.partition(name)));
                if (partitions.isArray()) {
                    partitions.forEach(name -> keys.add(EdnWriter.partition(name.asString(""))));
                }
            }
        }
    }

    private void shiftIndexes(JsonNode node) {
        for (String field : INDEX_FIELDS) {
            if (node instanceof ObjectNode owner && owner.path(field).isIntegralNumber()) {
                long index = owner.get(field).asLong(-1);
                int found = Arrays.binarySearch(crashes.elements(), 0, crashes.size(), index);
                owner.put(field, index + (found < 0 ? -found - 1 : found));
            }
        }
        if (!node.path("process").isIntegralNumber()) { // a client's value has partitions with any names
            node.forEach(this::shiftIndexes);
        }
    }

    private void write(ObjectNode operation) {
        if (!started && !header.equals(SourceProfile.jepsenHeader())) {
            operation.set(Rows.EMBEDDED_HEADER, header);
        }
        started = true;
        try (JsonParser tokens = Rows.MAPPER.treeAsTokens(operation)) {
            tokens.nextToken();
            out.row(tokens);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
