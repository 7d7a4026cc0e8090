package io.sunder.harness.io.yaml;

import io.sunder.harness.error.ScenarioException;
import io.sunder.histories.history.Suggestion;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** A YAML value with its position in the file, for error messages. */
public final class YamlValue {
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

    /** Returns a scenario document with a value, as {@link #with} accepts it. */
    public static YamlValue of(String source, Object value) {
        return new YamlValue(source, "scenario", YamlNodes.of(value, source));
    }

    /** Parses a document of another kind, such as {@code target}. */
    public static YamlValue parse(String source, String kind, String text) {
        return parse(source, kind, text, true);
    }

    /** Parses a short inline text. Errors quote the text instead of giving a position. */
    public static YamlValue parseInline(String path, String text) {
        return parse("in \"" + text.strip() + "\"", path, text, false);
    }

    /** Parses all documents of a file, which may be none. */
    public static List<YamlValue> parseAll(String source, String text) {
        return YamlParser.compose(source, "document", true, composer -> composer.composeAllFromString(text)).stream()
                .map(root -> new YamlValue(source, "document", root))
                .toList();
    }

    private static YamlValue parse(String source, String path, String text, boolean withPositions) {
        Node root = YamlParser.compose(
                        source,
                        path,
                        withPositions,
                        composer -> composer.composeString(text).stream().toList())
                .stream()
                .findFirst()
                .orElseThrow(
                        () -> new ScenarioException(source, 1, 1, "the file is empty; a " + path + " was expected"));
        return new YamlValue(source, path, root);
    }

    public String source() {
        return source;
    }

    public String path() {
        return path;
    }

    /** Returns the absolute directory of the document's file, or the working directory if it is not from a file. */
    public Path directory() {
        File file = new File(source).getAbsoluteFile();
        return (file.isFile()
                        ? Objects.requireNonNull(file.toPath().getParent())
                        : Path.of("").toAbsolutePath())
                .normalize();
    }

    /** Returns this value as an absolute path. It is relative to the {@link #directory}, unless an option set it. */
    public Path file() {
        return (isWritten() ? directory() : Path.of("").toAbsolutePath())
                .resolve(text())
                .normalize();
    }

    /** Returns the file and the line, such as {@code kafka.yaml:12}. */
    public String location() {
        return source
                + node.getStartMark().map(mark -> ":" + (mark.getLine() + 1)).orElse("");
    }

    /**
     * Returns an error at this value's position in the file, or at the origin of a value that was {@link #with set}.
     */
    public ScenarioException error(String problem) {
        Optional<Mark> start = node.getStartMark();
        int line = start.map(mark -> mark.getLine() + 1).orElse(0);
        int column = start.map(mark -> mark.getColumn() + 1).orElse(0);
        return new ScenarioException(start.map(Mark::getName).orElse(source), line, column, path, problem);
    }

    /** Returns whether this value has a position in a file. */
    public boolean isWritten() {
        return node.getStartMark().filter(mark -> mark.getLine() >= 0).isPresent();
    }

    Node node() {
        return node;
    }

    /** Returns the value that a sequence of keys leads to, if there is one. The key of a list's item is its index. */
    public Optional<YamlValue> at(List<String> keys) {
        return keys.isEmpty() ? Optional.of(this) : child(keys.getFirst()).flatMap(value -> value.at(rest(keys)));
    }

    private Optional<YamlValue> child(String key) {
        if (isList() && key.matches("\\d{1,9}")) {
            return list().stream().skip(Integer.parseInt(key)).findFirst();
        }
        return isMap() ? Optional.ofNullable(map().get(key)) : Optional.empty();
    }

    private static List<String> rest(List<String> keys) {
        return keys.subList(1, keys.size());
    }

    /**
     * Returns a copy in which a sequence of keys leads to a value, or this if it already does. Adds the mappings that
     * are missing on the way, and throws a {@link ScenarioException} if another kind of value is in the way.
     *
     * @param value a scalar, or a list or map of such values
     * @param origin what errors in the value name instead of a position, such as {@code --brokers}
     */
    public YamlValue with(List<String> keys, Object value, String origin) {
        if (keys.isEmpty()) {
            YamlValue replacement = withNode(YamlNodes.of(value, origin));
            return (replacement.isScalar() && is(replacement.text())) ? this : replacement;
        }
        String key = keys.getFirst();
        if (!isMap() && child(key).isEmpty()) {
            throw error("a mapping (key: value) was expected, or a list with the item '" + key + "'");
        }
        YamlValue old = child(key).orElseGet(() -> withNode(YamlNodes.of(Map.of(), origin)));
        YamlValue changed = old.with(rest(keys), value, origin);
        return changed.equals(old) ? this : withNode(YamlNodes.with(node, key, Optional.of(changed.node), origin));
    }

    /** Returns a copy that lacks the last of a sequence of keys, and any collection inside that is then empty. */
    public YamlValue without(List<String> keys) {
        if (at(keys).isEmpty()) {
            return this;
        }
        Optional<Node> remaining = child(keys.getFirst())
                .filter(_ -> keys.size() > 1)
                .map(old -> old.without(rest(keys)))
                .filter(inner -> !inner.children().isEmpty())
                .map(YamlValue::node);
        return withNode(YamlNodes.with(node, keys.getFirst(), remaining, source));
    }

    /** Returns a copy in which each plain value and key is replaced. A replacement keeps its own position. */
    public YamlValue replacingScalars(UnaryOperator<YamlValue> replacement) {
        Node changed = YamlNodes.replacingScalars(
                node, path, (inner, scalar) -> replacement.apply(new YamlValue(source, inner, scalar)).node);
        return changed.equals(node) ? this : withNode(changed);
    }

    /** Returns a plain value with this one's position. */
    public YamlValue withText(String text) {
        return is(text)
                ? this
                : withNode(
                        new ScalarNode(Tag.STR, true, text, ScalarStyle.PLAIN, node.getStartMark(), node.getEndMark()));
    }

    private YamlValue withNode(Node other) {
        return new YamlValue(source, path, other);
    }

    /** Returns the values of a mapping or the items of a list; none for a plain value. */
    public List<YamlValue> children() {
        return isMap() ? List.copyOf(map().values()) : isList() ? list() : List.of();
    }

    /** Returns this value and all values inside it, in the order of the file. */
    public Stream<YamlValue> andDescendants() {
        return Stream.concat(Stream.of(this), children().stream().flatMap(YamlValue::andDescendants));
    }

    public boolean isScalar() {
        return node instanceof ScalarNode;
    }

    public boolean isMap() {
        return node instanceof MappingNode;
    }

    public boolean isList() {
        return node instanceof SequenceNode;
    }

    /** Returns whether this is a plain value with the given text. */
    public boolean is(String text) {
        return node instanceof ScalarNode scalar && scalar.getValue().equals(text);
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

    /** Returns an existing key of a mapping as a value, to report an error at its position. */
    public YamlValue key(String name) {
        return ((MappingNode) node)
                .getValue().stream()
                        .map(tuple -> new YamlValue(source, path + "." + name, tuple.getKeyNode()))
                        .filter(key -> key.text().equals(name))
                        .findFirst()
                        .orElseThrow();
    }

    /** Returns the items of a list. Any other value counts as one item. */
    public List<YamlValue> oneOrList() {
        return isList() ? list() : List.of(this);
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

    /** Returns the entries of a mapping for lookup by key, and rejects unknown keys. The values are not checked. */
    public Entries entries(String... known) {
        MappingSyntax syntax = MappingSyntax.of(Stream.of(known)
                .map(name -> KeySyntax.key(name, Syntax.ANY, ""))
                .toList());
        return syntax.entries(syntax.require(this));
    }

    /** Returns the constant whose {@link #keyword} equals this value. */
    public <E extends Enum<E>> E constant(Class<E> type) {
        List<E> constants = List.of(type.getEnumConstants());
        return constants.stream()
                .filter(constant -> is(keyword(constant)))
                .findFirst()
                .orElseThrow(() ->
                        notOneOf(constants.stream().map(YamlValue::keyword).toList(), "is not allowed"));
    }

    /** Returns the error for a value that is none of the keywords. The message suggests one, or else lists them. */
    public ScenarioException notOneOf(List<String> keywords, String isNot) {
        // Any two texts of one or two characters are similar.
        String suggestion =
                text().length() > 2 ? Suggestion.of(text(), keywords).strip() : "";
        return error("'" + text() + "' " + isNot + "; "
                + (suggestion.isEmpty() ? Suggestion.listed(keywords, "or") + " was expected" : suggestion));
    }

    /** Returns the YAML keyword of a constant: {@code slow-close} for {@code SLOW_CLOSE}. */
    public static String keyword(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * The entries of one mapping. A lookup applies the key's default, and throws a {@link ScenarioException} if the
     * value violates the key's syntax. Looking up a key that the syntax lacks is a bug.
     *
     * @param byKey the values as they are written, without defaults and unchecked
     */
    public record Entries(YamlValue owner, MappingSyntax syntax, Map<String, YamlValue> byKey) {
        public Entries {
            byKey = Collections.unmodifiableMap(new LinkedHashMap<>(byKey));
        }

        /** Returns whether the key is written. */
        public boolean has(String key) {
            return byKey.containsKey(declared(key).name());
        }

        /** Returns the value of a key, or its default. */
        public Optional<YamlValue> find(String key) {
            KeySyntax declared = declared(key);
            return unchecked(key)
                    .map(declared.syntax()::require)
                    .or(() -> declared.defaultValue().map(text -> owner.implicit(key, text)));
        }

        /** Returns the value of a key as it is written, even if it is invalid. Ignores the default. */
        public Optional<YamlValue> unchecked(String key) {
            return Optional.ofNullable(byKey.get(key));
        }

        /** Returns the value of a key that is required or has a default. */
        public YamlValue required(String key) {
            return find(key).orElseThrow(() -> owner.error("the key '" + key + "' is missing"));
        }

        public String text(String key) {
            return required(key).text();
        }

        /** Returns the text of an optional key without a default. */
        public String text(String key, String ifAbsent) {
            return find(key).map(YamlValue::text).orElse(ifAbsent);
        }

        /** Returns the texts in the list of an optional key; none if it is absent. */
        public List<String> texts(String key) {
            return find(key).map(YamlValue::list).orElse(List.of()).stream()
                    .map(YamlValue::text)
                    .toList();
        }

        /** Returns the boolean value of an optional key, which defaults to false. */
        public boolean flag(String key) {
            return has(key) && required(key).bool();
        }

        public <E extends Enum<E>> E constant(String key, Class<E> type) {
            return required(key).constant(type);
        }

        public int integer(String key) {
            return Math.toIntExact(number(key));
        }

        public long number(String key) {
            return required(key).number(Long.MIN_VALUE, Long.MAX_VALUE);
        }

        public Duration duration(String key) {
            return required(key).duration();
        }

        private KeySyntax declared(String key) {
            return syntax.find(key).orElseThrow(() -> new IllegalArgumentException("the syntax has no key " + key));
        }
    }

    /** Returns a default value of one of this mapping's keys. Its errors are reported at the mapping. */
    private YamlValue implicit(String key, String text) {
        return new YamlValue(source, path + "." + key, node).withText(text);
    }
}
