package io.sunder.harness.yaml;

import io.sunder.histories.history.LegacyNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects the errors of one file so that they are reported together. Callers skip the parts that depend on an invalid
 * part, to avoid follow-up errors.
 */
public final class ParseErrors {
    private final List<ScenarioException> found = new ArrayList<>();

    /** Parses one part of the file. If the part is invalid, collects the error and returns empty. */
    public <T> Optional<T> read(Supplier<T> part) {
        try {
            return Optional.of(part.get());
        } catch (ScenarioException e) {
            found.add(e);
            return Optional.empty();
        }
    }

    /**
     * Returns the entries of a mapping, and collects an error for each unknown key. A misspelled key is treated as the
     * intended one; otherwise {@code brokrs: 5} would also invalidate every fault on broker 5.
     */
    public Map<String, YamlValue> entries(YamlValue mapping, Set<String> known) {
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        mapping.map().forEach((key, value) -> {
            String current = LegacyNames.SCENARIO.current(key);
            if (known.contains(current)) {
                entries.put(current, value);
            } else {
                found.add(mapping.key(key).unknownKey(known));
                Suggestion.nearest(key, known).ifPresent(intended -> entries.putIfAbsent(intended, value));
            }
        });
        return entries;
    }

    /** Throws a {@link ScenarioException} with one line per collected error, in file order, if there are any. */
    public void throwAny() {
        if (!found.isEmpty()) {
            throw new ScenarioException(found);
        }
    }
}
