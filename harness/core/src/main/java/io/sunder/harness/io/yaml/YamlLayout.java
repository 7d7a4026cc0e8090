package io.sunder.harness.io.yaml;

import io.sunder.harness.error.ScenarioException;
import io.sunder.histories.verdict.Printable;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.nodes.Node;

/** Writes an edited YAML tree in the layout of the file from which it was parsed, and with that file's comments. */
public final class YamlLayout {

    private static final Pattern COMMENT = Pattern.compile("(?<!\\S)#.*");
    private static final Pattern PLAIN = Pattern.compile("(?!.*: )-?[\\w/][\\w./()>@=+*: -]*+(?<![: ])");
    private static final Pattern ESCAPED = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}\"\\\\]");

    private final String text;
    private final StringBuilder result = new StringBuilder();

    /** The index up to which the text has been copied or replaced. */
    private int done;

    /** A value in a mapping or a list. In a mapping, its {@code head} is its key; in a list, it is the value. */
    private record Member(YamlValue head, YamlValue value) {}

    private YamlLayout(String text) {
        this.text = text;
    }

    /**
     * Returns a text that has exactly the values of {@code edited}. If the layout cannot hold them, as when only one
     * use of an alias has changed, the values are written anew, after the file's leading comments.
     *
     * @param written the tree of {@code text}
     * @param comments changes each comment
     */
    public static String text(String text, YamlValue written, YamlValue edited, UnaryOperator<String> comments) {
        YamlLayout layout = new YamlLayout(text.endsWith("\n") ? text : text + "\n");
        if (layout.edit(written, edited)) {
            String result = COMMENT.matcher(layout.result + layout.text.substring(layout.done))
                    .replaceAll(comment -> Matcher.quoteReplacement(comments.apply(comment.group())));
            if (hasValues(result, edited)) {
                return result;
            }
        }
        return leadingComments(text, comments)
                + edited.map().entrySet().stream()
                        .map(entry -> quoted(entry.getKey()) + afterKey(entry.getValue(), "") + "\n")
                        .collect(Collectors.joining());
    }

    /** Returns a value as tables and messages show it. */
    public static String label(YamlValue value) {
        return value.isScalar() ? value.text() : inline(value);
    }

    /** Returns a value as YAML on one line. */
    public static String inline(YamlValue value) {
        if (value.isMap()) {
            return value.map().entrySet().stream()
                    .map(entry -> quoted(entry.getKey()) + ": " + inline(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return value.isList()
                ? value.list().stream().map(YamlLayout::inline).collect(Collectors.joining(", ", "[", "]"))
                : quoted(value.text());
    }

    private static String quoted(String text) {
        return PLAIN.matcher(text).matches()
                ? text
                : '"'
                        + ESCAPED.matcher(text).replaceAll(found -> Matcher.quoteReplacement(escaped(found.group())))
                        + '"';
    }

    private static String escaped(String character) {
        int code = character.codePointAt(0);
        return (code == '"' || code == '\\') ? "\\" + character : "\\U%08x".formatted(code);
    }

    /** Returns the comment lines at the start of a file, each after a change. */
    public static String leadingComments(String text, UnaryOperator<String> change) {
        return text.lines()
                .takeWhile(line -> line.startsWith("#"))
                .map(line -> Printable.line(change.apply(line)) + "\n")
                .collect(Collectors.joining());
    }

    /** An alias has the position of its anchor, and a {@code #} may be inside a string, so an edit can go astray. */
    private static boolean hasValues(String text, YamlValue values) {
        try {
            return inline(YamlValue.parse(values.source(), text)).equals(inline(values));
        } catch (ScenarioException e) {
            return false;
        }
    }

    /** Edits a collection member by member. Returns false, without a change, if the value must be replaced whole. */
    private boolean edit(YamlValue written, YamlValue edited) {
        if (written.node().equals(edited.node())) {
            return true;
        }
        List<Member> before = members(written);
        List<Member> after = members(edited);
        boolean byIndex = written.isList() && before.size() == after.size();
        List<Optional<Member>> successors = IntStream.range(0, before.size())
                .mapToObj(i -> byIndex
                        ? Optional.of(after.get(i))
                        : after.stream()
                                .filter(member -> isCopy(before.get(i).head, member.head))
                                .findFirst())
                .toList();
        List<Member> added = after.stream()
                .filter(one -> !successors.contains(Optional.of(one)))
                .toList();
        if (!isCopy(written, edited) || added.size() == after.size() || (written.isList() && !added.isEmpty())) {
            return false;
        }
        for (int i = 0; i < before.size(); i++) {
            Member member = before.get(i);
            if (successors.get(i).isPresent()) {
                editMember(written, member, successors.get(i).get().value);
            } else if (!isFlow(written)
                    && (written.isList() || before(member.head).isBlank())) {
                int first = written.isList() ? text.lastIndexOf('-', start(member.head) - 1) : start(member.head);
                splice(startOfComment(Math.max(0, first)), nextLine(end(member.value)), "");
            } else if (successors.stream().skip(i).anyMatch(Optional::isPresent)) {
                splice(start(member.head), start(before.get(i + 1).head), "");
            } else {
                splice(end(before.get(i - 1).value), end(member.value), "");
            }
        }
        added.forEach(member -> add(written, member));
        return true;
    }

    private void editMember(YamlValue parent, Member member, YamlValue edited) {
        if (edit(member.value, edited)) {
            return;
        }
        if (parent.isList()) {
            splice(start(member.value), end(member.value), inline(edited));
        } else {
            splice(end(member.head), Math.max(end(member.head), end(member.value)), afterKey(parent, edited));
        }
    }

    private void add(YamlValue mapping, Member member) {
        int last = end(members(mapping).getLast().value);
        String entry = inline(member.head) + afterKey(mapping, member.value);
        if (isFlow(mapping)) {
            splice(last, last, ", " + entry);
        } else {
            splice(nextLine(last), nextLine(last), indentation(mapping) + entry + "\n");
        }
    }

    private String afterKey(YamlValue mapping, YamlValue value) {
        return isFlow(mapping) ? ": " + inline(value) : afterKey(value, indentation(mapping));
    }

    /** Returns the colon and the value of a key in a block. A list of mappings gets a line for each. */
    private static String afterKey(YamlValue value, String indentation) {
        return (value.isList() && value.list().stream().anyMatch(YamlValue::isMap))
                ? value.list().stream()
                        .map(item -> "\n" + indentation + "  - " + inline(item))
                        .collect(Collectors.joining("", ":", ""))
                : ": " + inline(value);
    }

    /** An edited collection keeps the mark of the original. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isCopy(YamlValue written, YamlValue edited) {
        Node node = written.node();
        return node.getStartMark().orElseThrow() == edited.node().getStartMark().orElseThrow()
                && node.getNodeType() == edited.node().getNodeType();
    }

    private static List<Member> members(YamlValue parent) {
        if (parent.isMap()) {
            return parent.map().entrySet().stream()
                    .map(entry -> new Member(parent.key(entry.getKey()), entry.getValue()))
                    .toList();
        }
        return parent.children().stream().map(item -> new Member(item, item)).toList();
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

    private boolean isFlow(YamlValue collection) {
        return "{[".indexOf(text.charAt(start(collection))) >= 0;
    }

    private String indentation(YamlValue mapping) {
        return " ".repeat(before(members(mapping).getFirst().head).length());
    }

    /** Returns what precedes a value in its line. */
    private String before(YamlValue value) {
        return text.substring(lineStart(start(value)), start(value));
    }

    private int start(YamlValue value) {
        return text.offsetByCodePoints(
                0, value.node().getStartMark().orElseThrow().getIndex());
    }

    /**
     * Returns the index after the last character of a value. The parser's end of a block is later, because it includes
     * the comments and line breaks that follow.
     */
    private int end(YamlValue value) {
        if (!value.children().isEmpty() && !isFlow(value)) {
            return end(value.children().getLast());
        }
        int end = text.offsetByCodePoints(
                0, value.node().getEndMark().orElseThrow().getIndex());
        return text.substring(0, end).stripTrailing().length();
    }

    private int lineStart(int index) {
        return text.lastIndexOf('\n', index - 1) + 1;
    }

    private int nextLine(int index) {
        return text.indexOf('\n', index) + 1;
    }

    /** Replaces a range, except for any part that an earlier replacement has covered. */
    private void splice(int start, int end, String replacement) {
        result.append(text, done, Math.max(done, start)).append(replacement);
        done = Math.max(done, Math.max(start, end));
    }
}
