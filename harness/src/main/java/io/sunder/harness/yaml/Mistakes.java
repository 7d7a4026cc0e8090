package io.sunder.harness.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects the mistakes of one file, so that its author hears of them at once. A part that depends on a wrong part is not read:
 * its mistakes might only be consequences.
 */
public final class Mistakes {
    private final List<ScenarioException> found = new ArrayList<>();

    /** One part of the file; empty if it has a mistake, which is kept. */
    public <T> Optional<T> read(Supplier<T> part) {
        try {
            return Optional.of(part.get());
        } catch (ScenarioException e) {
            found.add(e);
            return Optional.empty();
        }
    }

    /**
     * The entries of a mapping; each unknown key is a mistake. A misspelled key still counts as the one that was meant: else
     * {@code brokrs: 5} would also make every fault on broker 5 wrong.
     */
    public Map<String, YamlValue> entries(YamlValue mapping, Set<String> known) {
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        mapping.map().forEach((key, value) -> {
            if (known.contains(key)) {
                entries.put(key, value);
            } else {
                found.add(mapping.key(key).unknownKey(known));
                Suggestion.nearest(key, known).ifPresent(meant -> entries.putIfAbsent(meant, value));
            }
        });
        return entries;
    }

    /**
     * Returns only if every part was read.
     *
     * @throws ScenarioException with a line for each mistake, in the order of the file
     */
    public void throwAny() {
        if (!found.isEmpty()) {
            throw new ScenarioException(found);
        }
    }
}
