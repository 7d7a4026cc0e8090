package io.sunder.extension.assess.input;

import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Interpolates the variables of a Compose file from the {@code .env} beside it. Sunder's own environment does not
 * count, since a file could otherwise copy a secret from there into the results. A variable without a value stays as
 * {@code ${NAME}}. See https://docs.docker.com/reference/compose-file/interpolation/.
 */
final class ComposeVariables {

    private static final Pattern ASSIGNMENT =
            Pattern.compile("\\s*(?:export\\s+)?([\\w.-]+)\\s*[=:]\\s*(?:\"(.*)\"|'(.*)'|(.*?))(?:\\s+#.*)?\\s*");

    /** The innermost reference, so that the default of one may contain another. */
    private static final Pattern REFERENCE =
            Pattern.compile("\\$\\{(\\w+)(?:(:?)([-?+])([^${}]*))?}|\\$([A-Za-z_]\\w*)");

    /** Stands for an escaped dollar sign. YAML cannot contain it. */
    private static final String ESCAPED = "\0";

    private static final int MAX_NESTING = 5;

    private final Map<String, DeclaredSetting> values;

    ComposeVariables(Path composeFile) {
        Path file = composeFile.resolveSibling(".env");
        this.values = Files.isRegularFile(file) ? readEnvFile(file) : Map.of();
    }

    static Map<String, DeclaredSetting> readEnvFile(Path file) {
        Map<String, DeclaredSetting> variables = new LinkedHashMap<>();
        List<String> lines = ScenarioFile.text(file).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher line = ASSIGNMENT.matcher(lines.get(i));
            if (line.matches()) {
                String value = line.group(line.group(2) != null ? 2 : line.group(3) != null ? 3 : 4);
                variables.put(line.group(1), new DeclaredSetting(value, file + ":" + (i + 1)));
            }
        }
        return variables;
    }

    DeclaredSetting interpolate(YamlValue value) {
        return interpolate(DeclaredSetting.of(value));
    }

    DeclaredSetting interpolate(DeclaredSetting setting) {
        // An escaped dollar sign belongs to a shell inside the container, whose variables are unknown.
        String text = setting.value().replaceAll("\\$\\$\\{?(\\w*)}?", ESCAPED + "{$1}");
        for (int depth = 0; depth < MAX_NESTING; depth++) {
            text = REFERENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(valueOf(found)));
        }
        return setting.withValue(text.replace(ESCAPED, "$"));
    }

    private String valueOf(MatchResult reference) {
        String name = reference.group(reference.group(1) != null ? 1 : 5);
        DeclaredSetting known = values.get(name);
        String operator = String.valueOf(reference.group(3));
        if (known != null && !(known.value().isEmpty() && ":".equals(reference.group(2)))) {
            return operator.equals("+") ? reference.group(4) : known.value();
        }
        return switch (operator) {
            case "-" -> reference.group(4);
            case "+" -> "";
            default -> "${" + name + "}";
        };
    }
}
