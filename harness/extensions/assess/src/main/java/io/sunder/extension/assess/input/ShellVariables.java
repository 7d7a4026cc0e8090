package io.sunder.extension.assess.input;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Interpolates variables as Compose and a shell do. Sunder's own environment does not count, since a file could
 * otherwise copy a secret from there into the results. A variable without a value stays as {@code ${NAME}}. See
 * https://docs.docker.com/reference/compose-file/interpolation/. Not thread-safe.
 */
final class ShellVariables {

    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?:export\\s++)?([\\w.-]++)\\s*+[=:]\\s*+(?:\"(.*)\"\\s*+|'(.*)'\\s*+|(.*?))(?:(?<=\\s)#.*)?");

    /** The innermost reference, so that the default of one may contain another. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(\\w++)(?:(:?)([-?+=])([^${}]*+))?}|\\$(\\w++)");

    /** Stands for an escaped dollar sign. YAML cannot contain it. */
    private static final String ESCAPED = "\0";

    private static final int MAX_NESTING = 5;
    private static final int MAX_EXPANDED_CHARS = 1_000_000;

    private final Map<String, DeclaredSetting> values;
    private long expandedChars;

    ShellVariables(Map<String, DeclaredSetting> values) {
        this.values = new HashMap<>(values);
    }

    /** Adds the variables that a script assigns once. The value of any other depends on how the script runs. */
    static ShellVariables ofScript(Map<String, DeclaredSetting> environment, List<DeclaredSetting> statements) {
        ShellVariables variables = new ShellVariables(environment);
        Set<String> assigned = new HashSet<>();
        statements.forEach(statement -> assignments(List.of(statement))
                .forEach((name, value) -> variables.values.put(
                        name,
                        assigned.add(name) ? variables.interpolate(value) : value.withValue(Container.UNREADABLE))));
        return variables;
    }

    /** Returns the variables in a file such as {@code .env}. Their values may be secrets. */
    static Map<String, DeclaredSetting> ofEnvFile(InputText file) {
        Map<String, DeclaredSetting> variables = assignments(file.lines());
        variables.replaceAll((name, value) -> value.withValue("").expandedTo(value.value()));
        return variables;
    }

    private static Map<String, DeclaredSetting> assignments(List<DeclaredSetting> lines) {
        Map<String, DeclaredSetting> variables = new LinkedHashMap<>();
        for (DeclaredSetting line : lines) {
            Matcher parts = ASSIGNMENT.matcher(line.value());
            if (parts.matches()) {
                variables.put(
                        parts.group(1),
                        line.withValue(parts.group(parts.group(2) != null ? 2 : parts.group(3) != null ? 3 : 4)));
            }
        }
        return variables;
    }

    /** Throws a ScenarioException once the values of all calls exceed a million characters. */
    DeclaredSetting interpolate(DeclaredSetting setting) {
        // An escaped dollar sign belongs to a shell inside the container.
        String text = setting.value().replace("$$", ESCAPED);
        Set<DeclaredSetting> used = new HashSet<>();
        for (int depth = 0; depth < MAX_NESTING; depth++) {
            text = REFERENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(valueOf(found, setting, used)));
        }
        text = text.replace(ESCAPED, "$");
        return used.stream().anyMatch(DeclaredSetting::isFromVariable)
                ? setting.expandedTo(text)
                : setting.withValue(text);
    }

    private String valueOf(MatchResult reference, DeclaredSetting setting, Set<DeclaredSetting> used) {
        String name = reference.group(reference.group(1) != null ? 1 : 5);
        DeclaredSetting known = values.get(name);
        String operator = String.valueOf(reference.group(3));
        if (known != null && !(known.value().isEmpty() && ":".equals(reference.group(2)))) {
            used.add(known);
            expandedChars += known.value().length();
            if (expandedChars > MAX_EXPANDED_CHARS) {
                throw setting.error("the variables expand to over a million characters; one may refer to itself");
            }
            return operator.equals("+") ? reference.group(4) : known.value();
        }
        return switch (operator) {
            case "-", "=" -> reference.group(4);
            case "+" -> "";
            default -> "${" + name + "}";
        };
    }
}
