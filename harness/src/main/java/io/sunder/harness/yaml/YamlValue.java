package io.sunder.harness.yaml;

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

/** A value in a YAML file that knows where it stands, so that a wrong one can be pointed at. */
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

    /** The one document in the text. */
    public static YamlValue parse(String source, String text) {
        return parse(source, "scenario", text);
    }

    /** The same of another kind than a scenario, such as {@code target}. */
    public static YamlValue parse(String source, String kind, String text) {
        return parse(source, kind, text, true);
    }

    /** A short text that stands in no file: errors show it whole, not a place in it. */
    public static YamlValue parseShown(String path, String text) {
        return parse("in \"" + text.strip() + "\"", path, text, false);
    }

    private static YamlValue parse(String source, String path, String text, boolean places) {
        LoadSettings settings = LoadSettings.builder()
                .setUseMarks(places)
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
        } catch (StackOverflowError e) { // the parser recurs for each level
            throw new ScenarioException(source, 0, 0, "is nested too deep for a " + path);
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0);
            int column = e.getProblemMark().map(mark -> mark.getColumn() + 1).orElse(0);
            throw new ScenarioException(source, line, column, "not YAML: " + e.getProblem());
        } catch (YamlEngineException e) {
            throw new ScenarioException(source, 0, 0, "not YAML: " + e.getMessage());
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

    /** The entries of a mapping, in the file's order. */
    public Map<String, YamlValue> map() {
        if (!(node instanceof MappingNode mapping)) {
            throw error("a mapping (key: value) was expected");
        }
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        for (NodeTuple tuple : mapping.getValue()) {
            YamlValue key = new YamlValue(source, path, tuple.getKeyNode());
            String name = key.text();
            if (entries.put(name, new YamlValue(source, path + "." + name, tuple.getValueNode())) != null) {
                throw key.error("the key '" + name + "' stands twice");
            }
        }
        return entries;
    }

    /** The entries of a mapping that may have these keys only. */
    public Map<String, YamlValue> map(Set<String> known) {
        Map<String, YamlValue> entries = map();
        for (String name : entries.keySet()) {
            if (!known.contains(name)) {
                throw key(name).unknownKey(known);
            }
        }
        return entries;
    }

    /** One of a mapping's keys itself, to point at; the mapping has it. */
    public YamlValue key(String name) {
        return ((MappingNode) node)
                .getValue().stream()
                        .map(tuple -> new YamlValue(source, path + "." + name, tuple.getKeyNode()))
                        .filter(key -> key.text().equals(name))
                        .findFirst()
                        .orElseThrow();
    }

    /** The error of a key that nobody knows. */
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

    public int integer(int least, int most) {
        return Math.toIntExact(number(least, most));
    }

    public long number(long least, long most) {
        try {
            long number = Long.parseLong(text());
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw error("'" + text() + "' is not a whole number; one from " + least + " to " + most + " was expected");
        }
        throw error(text() + " is out of range; " + least + " to " + most + " was expected");
    }

    public boolean truth() {
        return switch (text()) {
            case "true" -> true;
            case "false" -> false;
            default -> throw error("'" + text() + "' is neither true nor false");
        };
    }

    public Duration duration() {
        return DurationText.parse(text())
                .orElseThrow(() -> error("'" + text() + "' is not a duration; 500ms, 5s or 2m was expected"));
    }

    /** A mapping of plain values, such as properties. */
    public Map<String, String> strings() {
        Map<String, String> strings = new LinkedHashMap<>();
        map().forEach((key, value) -> strings.put(key, value.text()));
        return strings;
    }

    /** The entries of a mapping that may have these keys only, to be asked for one by one. */
    public Entries entries(String... known) {
        return new Entries(this, map(Set.of(known)));
    }

    /** The same, where a value that is no mapping stands for one with the key {@code bare} alone. */
    public Entries entriesOr(String bare, String... others) {
        Set<String> known = new HashSet<>(Set.of(others));
        known.add(bare);
        return new Entries(this, isMap() ? map(known) : Map.of(bare, this));
    }

    /**
     * One of these, by its {@link #word}.
     *
     * @param isNot what any other text is not, for the message: {@code is no direction}
     */
    public <E extends Enum<E>> E oneOf(List<E> choices, String isNot) {
        List<String> words = choices.stream().map(YamlValue::word).toList();
        if (words.contains(text())) {
            return choices.get(words.indexOf(text()));
        }
        int last = words.size() - 1;
        throw error("'" + text() + "' " + isNot + "; " + String.join(", ", words.subList(0, last)) + " or "
                + words.get(last) + " was expected");
    }

    /** How a constant is written in YAML: {@code slow-close} for {@code SLOW_CLOSE}. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Entries of one mapping by their keys. */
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

        /** The value of a key that the mapping can't do without. */
        public YamlValue required(String key) {
            return find(key).orElseThrow(() -> owner.error("the key '" + key + "' is missing"));
        }
    }
}
