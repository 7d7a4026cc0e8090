package io.sunder.harness.io.yaml;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Builds ordered mappings for YAML output, in the form that {@link YamlValue} reads. */
public final class YamlMapping {
    private YamlMapping() {}

    /**
     * Returns a mutable mapping of alternating keys and values. Durations and enum constants are converted to text. An
     * {@link Optional} is unwrapped, and its key is omitted if it is empty.
     */
    public static Map<String, Object> of(Object... keysAndValues) {
        Map<String, Object> mapping = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            String key = (String) keysAndValues[i];
            Optional<?> value =
                    keysAndValues[i + 1] instanceof Optional<?> optional ? optional : Optional.of(keysAndValues[i + 1]);
            value.ifPresent(present -> mapping.put(key, plain(present)));
        }
        return mapping;
    }

    /** Returns the value, or empty if it equals the default and can therefore be omitted. */
    public static <T> Optional<T> unless(T defaultValue, T value) {
        return value.equals(defaultValue) ? Optional.empty() : Optional.of(value);
    }

    static Object plain(Object value) {
        if (value instanceof Duration duration) {
            return DurationText.format(duration);
        }
        return value instanceof Enum<?> constant ? YamlValue.keyword(constant) : value;
    }
}
