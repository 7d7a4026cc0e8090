package io.sunder.harness.campaign.runs;

import io.sunder.harness.io.yaml.YamlValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A scenario file that is edited at the positions of its values, so that its comments and its layout remain. Values
 * are named by their {@linkplain YamlValue#path paths}. Immutable; an edit whose result is not YAML throws a {@link
 * io.sunder.harness.error.ScenarioException}.
 */
public final class YamlText {
    private final String text;
    private final YamlValue root;

    /** A value in a mapping or a list. In a mapping, its {@code head} is its key; in a list, it is the value. */
    private record Member(YamlValue parent, YamlValue head, YamlValue value) {}

    public YamlText(String text) {
        this.text = text.endsWith("\n") ? text : text + "\n";
        this.root = YamlValue.parse("scenario.yaml", this.text);
    }

    public String text() {
        return text;
    }

    public YamlValue root() {
        return root;
    }

    /** Returns all values inside a value, in the order of the file. */
    public static Stream<YamlValue> inside(YamlValue value) {
        return descendants(value).map(Member::value);
    }

    /** Returns whether the file has an alias, whose position is that of an earlier value. */
    public boolean hasAlias() {
        List<Integer> starts = inside(root).map(this::start).toList();
        long scalars = inside(root).filter(YamlText::isScalar).count();
        return inside(root)
                                .filter(YamlText::isScalar)
                                .map(this::start)
                                .distinct()
                                .count()
                        < scalars
                || IntStream.range(1, starts.size()).anyMatch(i -> starts.get(i) < starts.get(i - 1));
    }

    public static boolean isScalar(YamlValue value) {
        return !value.isMap() && !value.isList();
    }

    /** Returns a value as it is written. */
    public String source(YamlValue value) {
        return text.substring(start(value), end(value));
    }

    /** Returns whether a value is an item of a list in brackets. */
    public boolean isInBrackets(YamlValue value) {
        return find(value)
                .filter(member -> text.charAt(start(member.parent)) == '[')
                .isPresent();
    }

    /** Replaces the value that has the path of this one, if there is one. */
    public YamlText replace(YamlValue value, String source) {
        return find(value)
                .map(member -> splice(start(member.value), end(member.value), source))
                .orElse(this);
    }

    /** Sets a key of the mapping that has the path of this one. A new key is added after the others. */
    public YamlText with(YamlValue mapping, String key, String source) {
        YamlValue own = find(mapping).map(Member::value).orElse(root);
        YamlValue existing = own.map().get(key);
        if (existing != null) {
            return replace(existing, source);
        }
        List<Member> members = members(own);
        String entry = key + ": " + source;
        if (isFlow(own)) {
            int last = members.isEmpty() ? start(own) + 1 : end(members.getLast().value);
            return splice(last, last, members.isEmpty() ? entry : ", " + entry);
        }
        int first = start(members.get(0).head);
        int next = nextLine(end(own));
        return splice(next, next, " ".repeat(first - lineStart(first)) + entry + "\n");
    }

    /**
     * Returns this file with each value that has changed from {@code before} to {@code after}. Lists of mappings are
     * left as they are, and nothing is removed.
     */
    public YamlText withChanges(YamlText before, YamlText after) {
        return withChanges(after.root, before, after);
    }

    private YamlText withChanges(YamlValue mapping, YamlText before, YamlText after) {
        YamlText edited = this;
        for (Map.Entry<String, YamlValue> entry : mapping.map().entrySet()) {
            YamlValue value = entry.getValue();
            if (before.find(value)
                    .filter(old -> before.source(old.value).equals(after.source(value)))
                    .isPresent()) {
                continue;
            }
            if (value.isMap()) {
                boolean exists =
                        edited.find(value).filter(own -> own.value.isMap()).isPresent();
                edited = (exists ? edited : edited.with(mapping, entry.getKey(), "{}"))
                        .withChanges(value, before, after);
            } else if (isScalar(value) || after.isFlow(value)) {
                edited = edited.with(mapping, entry.getKey(), after.source(value));
            }
        }
        return edited;
    }

    /**
     * Removes the value that has the path of this one, with its key and its comments. Also removes a mapping or a list
     * that would be left empty.
     */
    public YamlText without(YamlValue value) {
        return find(value).map(this::without).orElse(this);
    }

    private YamlText without(Member member) {
        List<Member> siblings = members(member.parent);
        if (siblings.size() == 1) {
            return without(member.parent);
        }
        int index = siblings.stream().map(one -> one.value.path()).toList().indexOf(member.value.path());
        int start = start(member.head);
        boolean beginsLine = member.parent.isList()
                || text.substring(lineStart(start), start).isBlank();
        if (!isFlow(member.parent) && beginsLine) {
            int first = member.parent.isList() ? text.lastIndexOf('-', start - 1) : start;
            return splice(startOfComment(first), nextLine(end(member.value)), "");
        }
        return index + 1 < siblings.size()
                ? splice(start, start(siblings.get(index + 1).head), "")
                : splice(end(siblings.get(index - 1).value), end(member.value), "");
    }

    /** Returns the start of the comment lines above an entry that have its indentation, or else of its own line. */
    private int startOfComment(int entry) {
        int start = lineStart(entry);
        String comment = text.substring(start, entry) + "#";
        while (start > 0 && text.startsWith(comment, lineStart(start - 1))) {
            start = lineStart(start - 1);
        }
        return start == 0 ? lineStart(entry) : start; // the first comment is about the whole file
    }

    private Optional<Member> find(YamlValue value) {
        return descendants(root)
                .filter(member -> member.value.path().equals(value.path()))
                .findFirst();
    }

    private static Stream<Member> descendants(YamlValue parent) {
        return members(parent).stream().flatMap(member -> Stream.concat(Stream.of(member), descendants(member.value)));
    }

    private static List<Member> members(YamlValue parent) {
        if (parent.isMap()) {
            return parent.map().entrySet().stream()
                    .map(entry -> new Member(parent, parent.key(entry.getKey()), entry.getValue()))
                    .toList();
        }
        return parent.isList()
                ? parent.list().stream()
                        .map(item -> new Member(parent, item, item))
                        .toList()
                : List.of();
    }

    private boolean isFlow(YamlValue collection) {
        return "{[".indexOf(text.charAt(start(collection))) >= 0;
    }

    private int start(YamlValue value) {
        return text.offsetByCodePoints(0, value.startCodePoint());
    }

    /**
     * Returns the index after the last character of a value. The parser's end of a block is later, because it includes
     * the comments and line breaks that follow.
     */
    private int end(YamlValue value) {
        List<Member> members = members(value);
        if (!members.isEmpty() && !isFlow(value)) {
            return end(members.getLast().value);
        }
        return text.substring(0, text.offsetByCodePoints(0, value.endCodePoint()))
                .stripTrailing()
                .length();
    }

    private int lineStart(int index) {
        return text.lastIndexOf('\n', index - 1) + 1;
    }

    private int nextLine(int index) {
        return text.indexOf('\n', index) + 1;
    }

    private YamlText splice(int start, int end, String replacement) {
        return new YamlText(text.substring(0, start) + replacement + text.substring(end));
    }
}
