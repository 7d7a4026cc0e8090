package io.sunder.harness.yaml;

import io.sunder.histories.history.LegacyNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A YAML value with its position in the file, for error messages. */
public final class YamlValue {
    private static final int MAX_CODE_POINTS = 4 * 1024 * 1024;

    private final String source;
    private final String path;
    private final Node node;

    private YamlValue(String source, String path, Node node) {
        this.source = source;
        this.path = path;
        this.node = node;
    }

    /** Parses a scenario document. */
    public static YamlValue parse(String source, String text) {
        return parse(source, "scenario", text);
    }

    /** Parses a document of another kind, such as {@code target}. */
    public static YamlValue parse(String source, String kind, String text) {
        return parse(source, kind, text, true);
    }

    /** Parses a short inline text. Errors quote the text instead of giving a position. */
    public static YamlValue parseInline(String path, String text) {
        return parse("in \"" + text.strip() + "\"", path, text, false);
    }

    private static YamlValue parse(String source, String path, String text, boolean withPositions) {
        LoadSettings settings = LoadSettings.builder()
                .setUseMarks(withPositions)
                .setLabel(source)
                .setAllowDuplicateKeys(false)
                .setMaxAliasesForCollections(50)
                .setCodePointLimit(MAX_CODE_POINTS)
                .build();
        try {
            Node root = new Compose(settings)
                    .composeString(text)
                    .orElseThrow(() ->
                            new ScenarioException(source, 1, 1, "the file is empty; a " + path + " was expected"));
            return new YamlValue(source, path, root);
        } catch (StackOverflowError e) { // the parser recurses for each nesting level
            throw new ScenarioException(source, "is nested too deeply for a " + path);
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0);
            int column = e.getProblemMark().map(mark -> mark.getColumn() + 1).orElse(0);
            throw new ScenarioException(source, line, column, "not YAML: " + e.getProblem());
        } catch (YamlEngineException e) {
            throw new ScenarioException(source, "not YAML: " + e.getMessage());
        }
    }

    public String path() {
        return path;
    }

    public ScenarioException error(String problem) {
        int line = node.getStartMark().map(mark -> mark.getLine() + 1).orElse(0);
        int column = node.getStartMark().map(mark -> mark.getColumn() + 1).orElse(0);
        return new ScenarioException(source, line, column, path + ": " + problem);
    }

    public boolean isMap() {
        return node instanceof MappingNode;
    }

    public boolean isList() {
        return node instanceof SequenceNode;
    }

    /** Returns the entries of a mapping in file order. */
    public Map<String, YamlValue> map() {
        if (!(node instanceof MappingNode mapping)) {
            throw error("a mapping (key: value) was expected");
        }
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        for (NodeTuple tuple : mapping.getValue()) {
            YamlValue key = new YamlValue(source, path, tuple.getKeyNode());
            String name = key.text();
            if (entries.put(name, new YamlValue(source, path + "." + name, tuple.getValueNode())) != null) {
                throw key.error("the key '" + name + "' appears twice");
            }
        }
        return entries;
    }

    /** Returns the entries of a mapping under their current names, and rejects unknown keys. */
    public Map<String, YamlValue> map(Set<String> known) {
        Map<String, YamlValue> entries = mapWithCurrentKeys();
        for (String name : map().keySet()) {
            if (!known.contains(LegacyNames.SCENARIO.current(name))) {
                throw key(name).unknownKey(known);
            }
        }
        return entries;
    }

    /** Returns the entries of a mapping, with keys of earlier versions replaced by their current names. */
    public Map<String, YamlValue> mapWithCurrentKeys() {
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        map().forEach((name, value) -> {
            String current = LegacyNames.SCENARIO.current(name);
            if (entries.put(current, value) != null) {
                throw key(name).error("the key '" + current + "' appears twice, once under its old name");
            }
        });
        return entries;
    }

    /** Returns an existing key of a mapping as a value, to report an error at its position. */
    public YamlValue key(String name) {
        return ((MappingNode) node)
                .getValue().stream()
                        .map(tuple -> new YamlValue(source, path + "." + name, tuple.getKeyNode()))
                        .filter(key -> key.text().equals(name))
                        .findFirst()
                        .orElseThrow();
    }

    /** Returns the error for this value as an unknown key. */
    public ScenarioException unknownKey(Set<String> known) {
        return error("unknown key '" + text() + "'; "
                + Suggestion.orAll(text(), known.stream().sorted().toList()));
    }

    public List<YamlValue> list() {
        if (!(node instanceof SequenceNode sequence)) {
            throw error("a list was expected");
        }
        List<YamlValue> items = new ArrayList<>();
        for (Node item : sequence.getValue()) {
            items.add(new YamlValue(source, path + "[" + items.size() + "]", item));
        }
        return items;
    }

    public String text() {
        if (!(node instanceof ScalarNode scalar)) {
            throw error("a plain value was expected");
        }
        return scalar.getValue();
    }

    public int integer(int min, int max) {
        return Math.toIntExact(number(min, max));
    }

    public long number(long min, long max) {
        try {
            long number = Long.parseLong(text());
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw error("'" + text() + "' is not an integer; one from " + min + " to " + max + " was expected");
        }
        throw error(text() + " is out of range; " + min + " to " + max + " was expected");
    }

    public boolean bool() {
        return switch (text()) {
            case "true" -> true;
            case "false" -> false;
            default -> throw error("'" + text() + "' is neither true nor false");
        };
    }

    public Duration duration() {
        return DurationText.parse(text())
                .orElseThrow(() -> error("'" + text() + "' is not a duration; 500ms, 5s or 1m30s was expected"));
    }

    /** Returns a mapping of scalars, such as properties. */
    public Map<String, String> strings() {
        Map<String, String> strings = new LinkedHashMap<>();
        map().forEach((key, value) -> strings.put(key, value.text()));
        return strings;
    }

    /** Returns the entries of a mapping for lookup by key, and rejects unknown keys. */
    public Entries entries(String... known) {
        return new Entries(this, map(Set.of(known)));
    }

    /** Like {@link #entries}, but a value that is not a mapping is shorthand for the single key {@code defaultKey}. */
    public Entries entriesOr(String defaultKey, String... others) {
        Set<String> known = new HashSet<>(Set.of(others));
        known.add(defaultKey);
        return new Entries(this, isMap() ? map(known) : Map.of(defaultKey, this));
    }

    /**
     * Returns the choice whose {@link #keyword} equals this value.
     *
     * @param isNot the error text for any other value, such as {@code is not a direction}
     */
    public <E extends Enum<E>> E oneOf(List<E> choices, String isNot) {
        return oneOf(choices, isNot, LegacyNames.SCENARIO);
    }

    /** Like {@link #oneOf(List, String)}, with the old names of the choices taken from {@code aliases}. */
    public <E extends Enum<E>> E oneOf(List<E> choices, String isNot, LegacyNames aliases) {
        List<String> keywords = choices.stream().map(YamlValue::keyword).toList();
        int index = keywords.indexOf(keywords.contains(text()) ? text() : aliases.current(text()));
        if (index >= 0) {
            return choices.get(index);
        }
        throw notOneOf(keywords, isNot);
    }

    /** Returns the error for a value that is none of the keywords. The message lists them. */
    public ScenarioException notOneOf(List<String> keywords, String isNot) {
        int last = keywords.size() - 1;
        return error("'" + text() + "' " + isNot + "; " + String.join(", ", keywords.subList(0, last)) + " or "
                + keywords.get(last) + " was expected");
    }

    /** Returns the YAML keyword of a constant: {@code slow-close} for {@code SLOW_CLOSE}. */
    public static String keyword(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The entries of one mapping, by key. */
    public record Entries(YamlValue owner, Map<String, YamlValue> byKey) {
        public Entries {
            byKey = Collections.unmodifiableMap(new LinkedHashMap<>(byKey));
        }

        public boolean has(String key) {
            return byKey.containsKey(key);
        }

        public Optional<YamlValue> find(String key) {
            return Optional.ofNullable(byKey.get(key));
        }

        /** Returns the text of an optional key. */
        public String text(String key, String defaultValue) {
            return has(key) ? required(key).text() : defaultValue;
        }

        /** Returns the boolean value of an optional key, which defaults to false. */
        public boolean flag(String key) {
            return has(key) && required(key).bool();
        }

        /** Returns the constant that an optional key names; see {@link YamlValue#oneOf(List, String)}. */
        public <E extends Enum<E>> E constant(String key, E defaultValue, String isNot) {
            List<E> choices = List.of(defaultValue.getDeclaringClass().getEnumConstants());
            return has(key) ? required(key).oneOf(choices, isNot) : defaultValue;
        }

        /** Returns the integer value of an optional key. */
        public int integer(String key, int min, int max, int defaultValue) {
            return has(key) ? required(key).integer(min, max) : defaultValue;
        }

        /** Returns the duration value of an optional key. */
        public Duration duration(String key, Duration defaultValue) {
            return has(key) ? required(key).duration() : defaultValue;
        }

        /** Returns the value of a required key. */
        public YamlValue required(String key) {
            return find(key).orElseThrow(() -> owner.error("the key '" + key + "' is missing"));
        }
    }
}
