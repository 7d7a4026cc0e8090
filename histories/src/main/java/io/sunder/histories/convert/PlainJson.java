package io.sunder.histories.convert;

import static io.sunder.histories.convert.merge.ImportedEvents.NODES;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses the JSON objects that most lines of a log are: without arrays, escapes and fractions. Setting up Jackson for
 * each line costs more than this whole parse. All other text, including all errors, is left to Jackson.
 */
final class PlainJson {
    private static final int MAX_DEPTH = 4;
    private static final int MAX_DIGITS = 18;

    private final String text;
    private int at;

    private PlainJson(String text) {
        this.text = text;
    }

    /** Returns the tree that Jackson would build, or empty if the text is not such an object. */
    static Optional<JsonNode> parse(String text) {
        PlainJson json = new PlainJson(text);
        JsonNode object = json.skip('{') ? json.object(1) : null;
        return json.at == text.length() ? Optional.ofNullable(object) : Optional.empty();
    }

    private @Nullable JsonNode object(int depth) {
        ObjectNode object = NODES.objectNode();
        do {
            String name = skip('"') ? string() : null;
            JsonNode value = (name != null && skip(':')) ? value(depth) : null;
            if (name == null || value == null) {
                return null;
            }
            object.set(name, value);
        } while (skip(','));
        return skip('}') ? object : null;
    }

    private @Nullable JsonNode value(int depth) {
        if (skip('"')) {
            String string = string();
            return string == null ? null : NODES.stringNode(string);
        } else if (skip('{')) {
            return depth < MAX_DEPTH ? object(depth + 1) : null;
        } else if (text.startsWith("null", at)) {
            at += "null".length();
            return NODES.nullNode();
        } else if (text.startsWith("true", at) || text.startsWith("false", at)) {
            boolean truth = text.charAt(at) == 't';
            at += Boolean.toString(truth).length();
            return NODES.booleanNode(truth);
        }
        int start = at;
        long number = 0;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            number = 10 * number + (text.charAt(at++) - '0');
        }
        if (at == start || at - start > MAX_DIGITS || (at - start > 1 && text.charAt(start) == '0')) {
            return null;
        }
        return number > Integer.MAX_VALUE ? NODES.numberNode(number) : NODES.numberNode((int) number);
    }

    private @Nullable String string() {
        int start = at;
        while (at < text.length() && text.charAt(at) >= ' ' && text.charAt(at) != '\\') {
            if (text.charAt(at++) == '"') {
                return text.substring(start, at - 1);
            }
        }
        return null;
    }

    /** Skips spaces, and then a character if it is the next. */
    private boolean skip(char expected) {
        while (at < text.length() && text.charAt(at) == ' ') {
            at++;
        }
        boolean found = at < text.length() && text.charAt(at) == expected;
        at += found ? 1 : 0;
        return found;
    }
}
