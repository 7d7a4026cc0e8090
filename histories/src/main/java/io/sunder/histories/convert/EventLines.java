package io.sunder.histories.convert;

import io.sunder.histories.history.HeaderJson;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.EventParser;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.Rows;
import io.sunder.histories.history.read.ValueIds;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Parses events that are held as lines of JSON, because building a tree for each would take most of the time. */
final class EventLines {
    final PartitionIds partitions = new PartitionIds();
    final ValueIds values = new ValueIds();
    final HistoryReader.OpenOperations operations = new HistoryReader.OpenOperations();
    private final EventParser parser = new EventParser(Rows.MAPPER, partitions, values);
    private final Event event = new Event();

    /** Sets the header, which decides what becomes of an event that cannot be used. */
    void header(JsonNode json) {
        try {
            HistoryHeader header = HeaderJson.read(json);
            parser.header(header);
            operations.header(header);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new MalformedEventException(String.valueOf(e.getMessage()));
        }
    }

    /** Parses a JSON object in ASCII. The next call overwrites the result. */
    Event parse(String json) {
        byte[] bytes = Arrays.copyOf(json.getBytes(StandardCharsets.ISO_8859_1), json.length() + 1);
        if (!json.startsWith("{\"") || parser.parsePlain(bytes, 0, event) != json.length()) {
            try (JsonParser tokens = Rows.MAPPER.createParser(json)) {
                tokens.nextToken();
                parser.parse(tokens, event);
                requireEnd(tokens);
            }
        }
        return event;
    }

    /** Parses a JSON object without rounding any number. */
    static ObjectNode tree(String json) {
        try (JsonParser tokens = Rows.MAPPER.createParser(json)) {
            if (tokens.nextToken() != JsonToken.START_OBJECT) {
                throw new MalformedEventException("details must be a JSON object");
            }
            ObjectNode tree = Rows.tree(tokens);
            requireEnd(tokens);
            return tree;
        }
    }

    private static void requireEnd(JsonParser tokens) {
        if (tokens.nextToken() != null) {
            throw new MalformedEventException("details must be one JSON object");
        }
    }

    static boolean isPrintableAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }
}
