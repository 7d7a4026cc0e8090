package io.sunder.harness.proxy;

import io.sunder.harness.proxy.flow.ApiException;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes JSON as Toxiproxy does. */
final class ApiJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private ApiJson() {}

    /** Parses the first JSON value of a body, ignoring any trailing content. */
    static JsonNode read(String body) throws ApiException {
        try {
            JsonNode node = MAPPER.readTree(body);
            if (node.isMissingNode()) {
                throw ApiException.badBody("EOF");
            }
            return node;
        } catch (JacksonException e) {
            throw ApiException.badBody(e.getOriginalMessage());
        }
    }

    /** Returns a field by case-insensitive name, or a null node if it is absent. */
    static JsonNode field(JsonNode object, String name) {
        return object.properties().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .reduce(MAPPER.nullNode(), (one, later) -> later);
    }

    /**
     * Returns a copy of a record with the components that a JSON object sets. Field names are case-insensitive. Unknown
     * fields and null values are ignored.
     *
     * @param path the path of the object in the body, for messages
     */
    static <T> T merge(T before, JsonNode object, String path) throws ApiException {
        if (!object.isObject() && !object.isNull()) {
            throw ApiException.badBody("expected an object, not " + describe(object));
        }
        ObjectNode fields = MAPPER.valueToTree(before);
        for (String name : List.copyOf(fields.propertyNames())) {
            JsonNode value = field(object, name);
            if (!value.isNull()) {
                requireSameType(path + name, fields.get(name), value);
                fields.set(name, value);
            }
        }
        @SuppressWarnings("unchecked")
        Class<T> type = (Class<T>) before.getClass();
        return MAPPER.treeToValue(fields, type);
    }

    private static void requireSameType(String name, JsonNode before, JsonNode value) throws ApiException {
        boolean integral = value.isIntegralNumber() && value.canConvertToLong();
        String expected = "";
        if (before.isString() && !value.isString()) {
            expected = "a string";
        } else if (before.isBoolean() && !value.isBoolean()) {
            expected = "true or false";
        } else if (before.isIntegralNumber() && !integral) {
            expected = "a whole number";
        } else if (before.isNumber() && !value.isNumber()) {
            expected = "a number";
        }
        if (!expected.isEmpty()) {
            throw ApiException.badBody(name + " must be " + expected + ", not " + describe(value));
        }
    }

    static String describe(JsonNode node) {
        return node.isArray() ? "a list" : node.isObject() ? "an object" : node.toString();
    }

    /** Serializes a value, escaping the HTML characters {@code &}, {@code <} and {@code >} as Toxiproxy does. */
    static String write(Object value) {
        return MAPPER.writeValueAsString(value)
                .replace("&", "\\u0026")
                .replace("<", "\\u003c")
                .replace(">", "\\u003e");
    }
}
