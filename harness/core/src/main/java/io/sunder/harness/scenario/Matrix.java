package io.sunder.harness.scenario;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.io.yaml.YamlLayout;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.histories.history.Suggestion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.types.Password;

/**
 * Makes one scenario many: a {@link MatrixCell} for each combination of the values under its key {@code matrix}, and of
 * those that {@value MatrixAxis#OPTION} gives. In the document, {@code matrix(NAME)} stands for a whole value, or for a
 * part of a text or of a key.
 */
public final class Matrix {
    private static final String KEY = ScenarioSyntax.MATRIX.name();
    private static final int MAX_CELLS = 1000;

    private static final Pattern REFERENCE = Pattern.compile("(?<![A-Za-z.])matrix\\(([^()]*)\\)");
    /** Leaves room for the suffixes that triage adds to the name of a scenario. */
    private static final int MAX_NAME_LENGTH = 80;

    private static final int HASH_LENGTH = 8;

    private final String text;
    /** The document without its key {@code matrix}. */
    private final ScenarioDocument template;

    private final Map<String, MatrixAxis> axes = new LinkedHashMap<>();
    /** For each name under {@code matrix}, the paths that refer to it. */
    private final Map<String, List<String>> uses = new LinkedHashMap<>();

    private final Set<String> names = new HashSet<>();

    private Matrix(MatrixCell file, List<MatrixAxis> varied) {
        text = file.text();
        template = file.document().without(KEY);
        file.document().at(KEY).ifPresent(this::declare);
        template.replacingScalars(this::noteUses);
        uses.forEach((name, paths) -> {
            if (paths.isEmpty()) {
                throw file.document()
                        .at(KEY)
                        .orElseThrow()
                        .key(name)
                        .error("is never used; write matrix(" + name + ") in place of a value");
            }
        });
        Set<String> given = new HashSet<>();
        for (MatrixAxis axis : varied) {
            if (!given.add(axis.key())) {
                throw new ScenarioException(MatrixAxis.OPTION, axis.key() + " is given twice; list its values once");
            }
            axes.put(axis.key(), axis);
        }
    }

    /**
     * Returns the cells of a file, without compiling them. The last axis changes fastest.
     *
     * @param varied further axes; one with a name of the file's matrix replaces the values of that name
     * @throws ScenarioException if the matrix is invalid or too large, or varies a secret
     */
    public static List<MatrixCell> cells(String source, String text, List<MatrixAxis> varied) {
        MatrixCell file = MatrixCell.of(source, text);
        Matrix matrix = new Matrix(file, varied);
        return matrix.axes.isEmpty()
                ? List.of(file)
                : matrix.combinations().stream().map(matrix::cell).toList();
    }

    private void declare(YamlValue matrix) {
        if (ScenarioSyntax.MATRIX.syntax().require(matrix).map().isEmpty()) {
            throw matrix.error("names with their values were expected, as in {latency: [5ms, 40ms]}");
        }
        matrix.map().forEach((name, list) -> {
            if (!name.matches("\\w[\\w.-]*")) {
                throw matrix.key(name).error("is not a name; letters, digits, '.', '_' and '-' were expected");
            }
            axes.put(name, MatrixAxis.of(name, list));
            uses.put(name, new ArrayList<>());
        });
    }

    /** In a file without a matrix, only a whole value counts as a reference, since a command may have such a text. */
    private YamlValue noteUses(YamlValue scalar) {
        if (uses.isEmpty() && !REFERENCE.matcher(scalar.text()).matches()) {
            return scalar;
        }
        for (Matcher reference = REFERENCE.matcher(scalar.text()); reference.find(); ) {
            String name = reference.group(1);
            List<String> paths = uses.get(name);
            if (paths == null) {
                throw scalar.error("'matrix' has no name '" + name + "'; "
                        + (uses.isEmpty()
                                ? "add 'matrix: {" + name + ": [A, B]}'"
                                : Suggestion.orAll(name, List.copyOf(uses.keySet()))));
            }
            paths.add(ScenarioDocument.pathOf(scalar));
        }
        return scalar;
    }

    private List<Map<String, YamlValue>> combinations() {
        List<Map<String, YamlValue>> all = List.of(Map.of());
        for (MatrixAxis axis : axes.values()) {
            if ((long) all.size() * axis.values().size() > MAX_CELLS) {
                String sizes = axes.values().stream()
                        .map(each -> each.values().size() + " of " + each.key())
                        .collect(Collectors.joining(", "));
                throw new ScenarioException(
                        template.root().source(),
                        "the values make more than " + MAX_CELLS + " cells (" + sizes + "); list fewer");
            }
            List<Map<String, YamlValue>> longer = new ArrayList<>();
            for (Map<String, YamlValue> start : all) {
                for (YamlValue value : axis.values()) {
                    longer.add(new LinkedHashMap<>(start));
                    longer.getLast().put(axis.key(), value);
                }
            }
            all = longer;
        }
        return all;
    }

    private MatrixCell cell(Map<String, YamlValue> values) {
        ScenarioDocument document = template.replacingScalars(scalar -> resolve(scalar, values));
        Overrides varied = Overrides.NONE;
        Map<String, String> labels = new LinkedHashMap<>();
        for (Map.Entry<String, YamlValue> entry : values.entrySet()) {
            labels.put(entry.getKey(), YamlLayout.label(entry.getValue()));
            varied = uses.containsKey(entry.getKey()) ? varied : vary(varied, entry.getKey(), entry.getValue());
        }
        ScenarioDocument edited = varied.applyTo(document, _ -> true);
        values.forEach((key, value) -> requirePlain(key, value, edited));
        Coordinates coordinates = new Coordinates(
                document.at("name")
                        .map(YamlValue::text)
                        .orElseGet(
                                () -> ScenarioFile.defaultName(template.root().source())),
                labels);
        return new MatrixCell(text, document.with("name", name(coordinates)), varied, coordinates);
    }

    private YamlValue resolve(YamlValue scalar, Map<String, YamlValue> values) {
        Matcher reference = REFERENCE.matcher(scalar.text());
        if (uses.isEmpty()) {
            return scalar;
        } else if (reference.matches()) {
            return Objects.requireNonNull(values.get(reference.group(1)));
        }
        return scalar.withText(reference.replaceAll(found -> {
            YamlValue value = Objects.requireNonNull(values.get(found.group(1)));
            if (!value.isScalar()) {
                throw scalar.error(found.group() + " is part of a text, so it cannot be a list or a mapping");
            }
            return Matcher.quoteReplacement(value.text());
        }));
    }

    /** Sets a key with the effects that its own option has, such as {@code --target} or {@code --property}. */
    private static Overrides vary(Overrides edits, String key, YamlValue value) {
        String origin = MatrixAxis.OPTION + " " + key;
        String[] path = key.split("\\.", 2);
        if (key.equals("target") && value.isScalar()) {
            return edits.target(origin, value.text());
        }
        return path.length == 2 && path[0].equals("properties")
                ? edits.properties(origin, Map.of(path[1], value.text()))
                : edits.set(origin, key, value);
    }

    /** Refuses a value that refers to the matrix, or that the files of a run would hide. */
    private void requirePlain(String key, YamlValue value, ScenarioDocument cell) {
        String label = YamlLayout.label(value);
        if (REFERENCE.matcher(label).find()) {
            throw value.error("a varied value cannot contain matrix(NAME)");
        }
        if (uses.getOrDefault(key, List.of(key)).stream()
                .flatMap(path -> cell.maskedAt(path).stream())
                .filter(SecretSettings::isMasked)
                .anyMatch(shown -> !shown.replace(Password.HIDDEN, "\0").contains(label))) {
            throw value.error("a secret cannot be varied, because names and tables show each value");
        }
    }

    /**
     * Returns a name such as {@code wan_5ms_65536}. It does not depend on the cell's position, so results and baselines
     * still apply after a value is added. A hash of the values ends a name that is too long, or already taken.
     */
    private String name(Coordinates cell) {
        String name = cell.values().values().stream()
                .map(label -> label.replaceAll("^[^\\w-]+|\\W+$", "").replaceAll("[^\\w.]+", "-"))
                .collect(Collectors.joining("_", cell.scenario() + "_", ""));
        // Some file systems ignore the case of names.
        if (name.length() <= MAX_NAME_LENGTH && names.add(name.toLowerCase(Locale.ROOT))) {
            return name;
        }
        UUID hash = UUID.nameUUIDFromBytes((cell.scenario() + cell.describe()).getBytes(StandardCharsets.UTF_8));
        return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - HASH_LENGTH - 1)) + "_"
                + hash.toString().substring(0, HASH_LENGTH);
    }
}
