package io.sunder.extension.application.workload;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares texts that may be JSON, regardless of white space, the order of fields and the notation of numbers. */
final class JsonText {
    static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** A number with a larger exponent keeps it, instead of being written out. */
    private static final int MAX_PLAIN_SCALE = 40;

    private JsonText() {}

    /** Returns the document, or empty if the text is not JSON. */
    static Optional<JsonNode> parse(String text) {
        try {
            return Optional.of(MAPPER.readTree(text)).filter(node -> !node.isMissingNode());
        } catch (JacksonException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns the canonical form of JSON, and any other text unchanged. */
    static String canonical(String text) {
        return parse(text).map(JsonText::canonical).orElse(text);
    }

    /**
     * Returns the canonical form. A string at the top has no quotes, so the ids {@code 7} and {@code "7"} are equal.
     */
    static String canonical(JsonNode node) {
        return node.isString() ? node.stringValue() : nested(node);
    }

    private static String nested(JsonNode node) {
        if (node.isObject()) {
            return node.properties().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .map(field -> MAPPER.writeValueAsString(field.getKey()) + ":" + nested(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (node.isArray()) {
            return node.valueStream().map(JsonText::nested).collect(Collectors.joining(",", "[", "]"));
        }
        if (node.isNumber()) {
            BigDecimal number = node.decimalValue().stripTrailingZeros();
            return Math.abs((long) number.scale()) > MAX_PLAIN_SCALE ? number.toString() : number.toPlainString();
        }
        return node.toString();
    }
}
