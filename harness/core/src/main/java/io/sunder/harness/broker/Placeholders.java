package io.sunder.harness.broker;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.Suggestion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Substitutes the placeholders of a target file for one node. See {@code docs/more/other-brokers.md}.
 *
 * @param values the values of this node
 * @param lists the values of each node in the lists {@code peers} and {@code controllers}
 */
record Placeholders(Map<String, String> values, Map<String, List<Map<String, String>>> lists) {
    private static final Pattern LIST = Pattern.compile("(peers|controllers): (.*)", Pattern.DOTALL);
    private static final Pattern IN_LIST = Pattern.compile("\\$([a-z][a-z0-9_]*(?:\\.host|\\.port)?)");
    private static final String ENVIRONMENT = "env.";
    static final String PROPERTY = "property.";

    /** Substitutes all placeholders, or throws {@link ScenarioException} if one is unknown or unterminated. */
    String fill(YamlValue template) {
        return fill(template.text(), template);
    }

    private String fill(String text, YamlValue at) {
        StringBuilder filled = new StringBuilder();
        int done = 0;
        for (int start = text.indexOf("${"); start >= 0; start = text.indexOf("${", done)) {
            filled.append(text, done, start);
            if (start > done && text.charAt(start - 1) == '$') {
                done = start + 1;
            } else {
                done = end(text, start, at);
                filled.append(value(text.substring(start + 2, done - 1), at));
            }
        }
        return filled.append(text, done, text.length()).toString();
    }

    /** Returns the position after a placeholder, which may contain nested braces, as in a list of JSON objects. */
    private static int end(String text, int start, YamlValue at) {
        int depth = 0;
        for (int i = start + 1; i < text.length(); i++) {
            depth += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
            if (depth == 0) {
                return i + 1;
            }
        }
        throw at.error("'" + text.substring(start).lines().findFirst().orElseThrow() + "' has no closing '}'");
    }

    private String value(String expression, YamlValue at) {
        Matcher list = LIST.matcher(expression);
        if (list.matches()) {
            return Objects.requireNonNull(lists.get(list.group(1))).stream()
                    .map(node -> fill(
                            IN_LIST.matcher(list.group(2))
                                    .replaceAll(name -> Matcher.quoteReplacement(lookUp(name.group(1), node, at))),
                            at))
                    .collect(Collectors.joining(","));
        }
        String[] parts = expression.split(":-", 2);
        String name = parts[0];
        if (!name.startsWith(ENVIRONMENT) && !name.startsWith(PROPERTY)) {
            return lookUp(expression, values, at);
        }
        if (parts.length == 1) {
            throw at.error("${" + name + "} needs a default value: ${" + name + ":-VALUE}");
        }
        return Objects.requireNonNullElse(
                name.startsWith(PROPERTY) ? values.get(name) : System.getenv(name.substring(ENVIRONMENT.length())),
                fill(parts[1], at));
    }

    private static String lookUp(String name, Map<String, String> values, YamlValue at) {
        return Optional.ofNullable(values.get(name))
                .orElseThrow(() -> at.error("unknown placeholder '" + name + "'; "
                        + Suggestion.orAll(name, new TreeSet<>(values.keySet())) + " (for a literal ${ write $${)"));
    }
}
