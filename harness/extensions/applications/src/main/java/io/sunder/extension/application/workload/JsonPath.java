package io.sunder.extension.application.workload;

import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** A path to one value in a JSON document, such as {@code $.order.items[0].id} or {@code $['order.id']}. */
public record JsonPath(String text) {
    private static final String STEP_REGEX = "\\.([^.\\[\\]*\\s]+)|\\[([0-9]+)\\]|\\['([^']+)'\\]";

    /** The syntax of a path. */
    public static final String REGEX = "\\$(?:" + STEP_REGEX + ")*";

    private static final Pattern STEP = Pattern.compile(STEP_REGEX);

    public JsonPath {
        if (!text.matches(REGEX)) {
            throw new IllegalArgumentException("'" + text + "' is not a JSON path such as $.order.id");
        }
    }

    /** Returns the value at this path, unless it is missing or null. */
    Optional<JsonNode> find(JsonNode document) {
        JsonPointer pointer = JsonPointer.empty();
        for (var step : STEP.matcher(text).results().toList()) {
            pointer = pointer.appendProperty(step.group(step.start(1) >= 0 ? 1 : step.start(2) >= 0 ? 2 : 3));
        }
        return Optional.of(document.at(pointer)).filter(node -> !node.isMissingNode() && !node.isNull());
    }
}
