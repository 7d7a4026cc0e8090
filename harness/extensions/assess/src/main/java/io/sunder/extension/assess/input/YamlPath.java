package io.sunder.extension.assess.input;

import io.sunder.harness.io.yaml.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Looks up values in the YAML of other tools, in which most keys are optional and mappings may be merged. */
final class YamlPath {

    private static final String MERGE_KEY = "<<";

    /** Merging recurses, so a long chain of merge keys would exhaust the stack. */
    private static final int MAX_MERGE_DEPTH = 10;

    private static final int MAX_PATH_LENGTH = 1_000;

    private YamlPath() {}

    /** Returns the value under some nested keys, unless it is missing or null. */
    static Optional<YamlValue> find(YamlValue root, String... keys) {
        Optional<YamlValue> value = Optional.of(root);
        for (String key : keys) {
            value = value.filter(YamlValue::isMap).map(map -> merged(map, 0).get(key));
        }
        return value.filter(found -> !isNull(found));
    }

    static String text(YamlValue root, String... keys) {
        return find(root, keys).map(YamlValue::text).orElse("");
    }

    /** Returns the items of a list. A single value counts as one item. */
    static List<YamlValue> items(YamlValue root, String... keys) {
        return find(root, keys).map(YamlValue::oneOrList).orElse(List.of());
    }

    static Map<String, YamlValue> entries(YamlValue root, String... keys) {
        return find(root, keys).map(map -> merged(map, 0)).orElse(Map.of());
    }

    /** Returns all scalars in a value by their paths, such as {@code spring.kafka.producer.acks}, after a prefix. */
    static Map<String, DeclaredSetting> flattened(String prefix, YamlValue root) {
        Map<String, DeclaredSetting> scalars = new LinkedHashMap<>();
        String parent = prefix.isEmpty() ? "" : prefix + ".";
        if (prefix.length() > MAX_PATH_LENGTH) {
            throw root.error("it is nested too deeply");
        } else if (root.isMap()) {
            entries(root).forEach((key, value) -> scalars.putAll(flattened(parent + key, value)));
        } else if (root.isList()) {
            List<YamlValue> items = root.list();
            IntStream.range(0, items.size()).forEach(i -> scalars.putAll(flattened(parent + i, items.get(i))));
        } else {
            scalars.put(prefix, DeclaredSetting.of(root));
        }
        return scalars;
    }

    static boolean isNull(YamlValue value) {
        return value.is("") || value.is("null") || value.is("~");
    }

    private static Map<String, YamlValue> merged(YamlValue map, int depth) {
        if (depth > MAX_MERGE_DEPTH) {
            throw map.error("its merge keys are nested too deeply");
        }
        Map<String, YamlValue> entries = new LinkedHashMap<>(map.map());
        YamlValue inherited = entries.remove(MERGE_KEY);
        if (inherited != null) {
            items(inherited).forEach(other -> merged(other, depth + 1).forEach(entries::putIfAbsent));
        }
        return entries;
    }
}
