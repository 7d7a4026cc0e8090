package io.sunder.extension.application.workload;

import io.sunder.workloads.application.StoredRecord;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The key, value and headers of an input record or a result, as text. A tombstone has no value. */
public record TextRecord(Optional<String> key, Optional<String> value, Map<String, String> headers) {
    public TextRecord {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    /** Returns a record of a topic as text. */
    public static TextRecord of(StoredRecord record) {
        return new TextRecord(record.key(), record.value(), record.headers());
    }

    /** Parses a line of a file or of a command's output. Returns empty if the line does not have the format. */
    public static Optional<TextRecord> parse(String line, Input.Format format) {
        if (format == Input.Format.VALUES) {
            return Optional.of(new TextRecord(Optional.empty(), Optional.of(line), Map.of()));
        }
        return JsonText.parse(line)
                .filter(json -> json.has("key") || json.has("value") || json.has("headers"))
                .map(json -> {
                    Map<String, String> headers = new LinkedHashMap<>();
                    json.path("headers")
                            .forEachEntry((name, header) -> field(header).ifPresent(text -> headers.put(name, text)));
                    return new TextRecord(field(json.path("key")), field(json.path("value")), headers);
                });
    }

    static Optional<String> field(JsonNode node) {
        if (node.isMissingNode() || node.isNull()) {
            return Optional.empty();
        }
        return Optional.of(node.isString() ? node.stringValue() : node.toString());
    }

    /** Returns a copy with the key, the value and the value of each header replaced. */
    TextRecord replacing(UnaryOperator<String> replacement) {
        Map<String, String> replaced = new LinkedHashMap<>(headers);
        replaced.replaceAll((name, text) -> replacement.apply(text));
        return new TextRecord(key.map(replacement), value.map(replacement), replaced);
    }

    /** Adds the fields of {@link Input.Format#RECORDS} to an object, and returns it. */
    ObjectNode addTo(ObjectNode json) {
        json.put("key", key.orElse(null)).put("value", value.orElse(null));
        headers.forEach(json.putObject("headers")::put);
        return json;
    }

    /** Returns the record as one line of JSON. */
    public String describe() {
        return addTo(JsonText.MAPPER.createObjectNode()).toString();
    }
}
