package io.sunder.harness.scenario;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.YamlLayout;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Something that a {@link Matrix} varies, and its different values.
 *
 * @param key a name under {@code matrix}, or a path as in {@link ScenarioDocument}
 */
public record MatrixAxis(String key, List<YamlValue> values) {
    /** The option that adds an axis, or replaces the values of one. */
    public static final String OPTION = "--vary";

    public MatrixAxis {
        values = List.copyOf(values);
    }

    /**
     * Parses the argument of {@value #OPTION}: a key, {@code =}, and the items of a YAML list.
     *
     * @throws ScenarioException if it has another form, no value, or one value twice
     */
    public static MatrixAxis parse(String argument) {
        String[] parts = argument.split("=", 2);
        if (parts.length < 2 || !parts[0].matches("\\w[\\w.@\\[\\]-]*")) {
            throw new ScenarioException(OPTION, "KEY=A,B was expected, as in workload.producer.acks=1,all");
        }
        String origin = OPTION + " " + parts[0];
        return of(parts[0], YamlValue.of(origin, YamlValue.parse(origin, "[" + parts[1] + "]")));
    }

    static MatrixAxis of(String key, YamlValue list) {
        if (list.list().isEmpty()) {
            throw list.error("at least one value was expected");
        }
        Set<String> labels = new HashSet<>();
        for (YamlValue value : list.list()) {
            if (!labels.add(YamlLayout.label(value))) {
                throw value.error("this value is in the list twice");
            }
        }
        return new MatrixAxis(key, list.list());
    }
}
