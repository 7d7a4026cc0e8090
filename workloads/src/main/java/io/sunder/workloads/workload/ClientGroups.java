package io.sunder.workloads.workload;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The named groups of a workload's clients. Each has links of its own, so that faults can treat it as a place in the
 * network. In the order of their names, the groups take the first clients of each kind. A client that replaces another
 * stays in its group.
 *
 * @param sizes the number of clients of each group, by their kind, such as {@code producers}
 */
public record ClientGroups(SortedMap<String, Map<String, Integer>> sizes) {
    public static final ClientGroups NONE = new ClientGroups(new TreeMap<>());

    public ClientGroups {
        SortedMap<String, Map<String, Integer>> copy = new TreeMap<>();
        sizes.forEach((name, byKind) -> copy.put(name, Collections.unmodifiableMap(new TreeMap<>(byKind))));
        sizes = Collections.unmodifiableSortedMap(copy);
    }

    /** Returns the names in alphabetical order. */
    public List<String> names() {
        return List.copyOf(sizes.keySet());
    }

    /** Returns how many clients of a kind are in any group. */
    public int count(String kind) {
        return sizes.values().stream()
                .mapToInt(byKind -> byKind.getOrDefault(kind, 0))
                .sum();
    }

    /** Returns the group of the client of a kind with an index, counted from 0. */
    Optional<String> of(String kind, int index) {
        int taken = 0;
        for (Map.Entry<String, Map<String, Integer>> group : sizes.entrySet()) {
            taken += group.getValue().getOrDefault(kind, 0);
            if (index < taken) {
                return Optional.of(group.getKey());
            }
        }
        return Optional.empty();
    }
}
