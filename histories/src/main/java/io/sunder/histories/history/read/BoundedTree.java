package io.sunder.histories.history.read;

import io.sunder.histories.history.MalformedEventException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a JSON value into a tree of limited size. Without the limit, a line of a few megabytes such as
 * {@code [[],[],[]...]} would use fifty times its length in memory.
 */
public final class BoundedTree {
    private static final int NODE_COST = 16;
    private static final int MAX_COST = 1 << 23;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private int cost;

    private BoundedTree() {}

    /**
     * Reads one value.
     *
     * @param parser positioned at the value's first token; on return, at its last token
     * @throws MalformedEventException if the value is too large
     */
    public static JsonNode read(JsonParser parser) {
        return new BoundedTree().value(parser);
    }

    /** The parser's nesting limit bounds the recursion. */
    private JsonNode value(JsonParser parser) {
        addCost(NODE_COST);
        JsonToken token = parser.currentToken();
        return switch (token) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> {
                addCost(parser.getStringLength());
                yield NODES.stringNode(parser.getString());
            }
            case VALUE_NUMBER_INT -> integer(parser);
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
            case VALUE_TRUE -> NODES.booleanNode(true);
            case VALUE_FALSE -> NODES.booleanNode(false);
            case VALUE_NULL -> NODES.nullNode();
            default -> throw new MalformedEventException("expected a value, found " + token);
        };
    }

    private static JsonNode integer(JsonParser parser) {
        return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                ? NODES.numberNode(parser.getBigIntegerValue())
                : NODES.numberNode(parser.getLongValue());
    }

    private JsonNode object(JsonParser parser) {
        ObjectNode node = NODES.objectNode();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            addCost(NODE_COST + name.length());
            parser.nextToken();
            if (node.replace(name, value(parser)) != null) {
                throw new MalformedEventException("an object has the field " + name + " twice");
            }
        }
        return node;
    }

    private JsonNode array(JsonParser parser) {
        ArrayNode node = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            node.add(value(parser));
        }
        return node;
    }

    private void addCost(int amount) {
        cost += amount;
        if (cost > MAX_COST) {
            throw new MalformedEventException("the header, the value of a nemesis or observer event, or a value"
                    + " that precedes the f and process of its event is too large");
        }
    }
}
