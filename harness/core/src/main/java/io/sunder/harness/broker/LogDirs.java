package io.sunder.harness.broker;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The log directories that a scenario gives to each broker, by the property {@code log.dirs}. They are subdirectories
 * of the broker's data directory, which then holds only the metadata log.
 *
 * @param names empty if the data directory itself is the only log directory
 */
public record LogDirs(List<String> names) {
    /** The name of the property. */
    public static final String PROPERTY = "log.dirs";

    /** The form of a name. It has no dot, so it cannot be a path or one of Kafka's files. */
    public static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,31}");

    /** The metadata version 3.7-IV2. With a lower one, a broker that has several directories does not start. */
    public static final int FIRST_METADATA_LEVEL = 17;

    public LogDirs {
        names = List.copyOf(names);
    }

    /**
     * Reads the property from those of a cluster.
     *
     * @throws IllegalArgumentException unless it is absent, or has at least two different names
     */
    public static LogDirs of(Map<String, String> properties) {
        String value = properties.get(PROPERTY);
        if (value == null) {
            return new LogDirs(List.of());
        }
        List<String> names = Stream.of(value.split(",", -1)).map(String::strip).toList();
        if (names.size() < 2
                || Set.copyOf(names).size() < names.size()
                || !names.stream().allMatch(NAME.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "the property " + PROPERTY + " needs two or more different names in lower"
                            + " case, such as 'disk-a,disk-b', and not '" + value + "'; Sunder chooses the paths");
        }
        return new LogDirs(names);
    }

    /** Returns whether a broker has more than one log directory, so that it can survive the failure of one. */
    public boolean areSeveral() {
        return !names.isEmpty();
    }

    /** Returns Kafka's properties for a broker with this data directory. */
    Map<String, String> properties(String data) {
        String paths = names.stream().map(name -> data + "/" + name).collect(Collectors.joining(","));
        return areSeveral() ? Map.of(PROPERTY, paths, "metadata.log.dir", data) : Map.of(PROPERTY, data);
    }

    /** Converts a path relative to the data directory to one relative to its log directory, if it is in one. */
    public String withinLogDir(String file) {
        int slash = file.indexOf('/');
        return slash > 0 && names.contains(file.substring(0, slash)) ? file.substring(slash + 1) : file;
    }
}
