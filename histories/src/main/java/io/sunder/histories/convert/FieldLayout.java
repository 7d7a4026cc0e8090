package io.sunder.histories.convert;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says where the fields of a record are in the lines of a log. A field that has both a column and a group is searched
 * for in that column.
 *
 * @param columns the columns of a table, or the fields of JSON lines; several are joined
 * @param groups the named groups of {@code pattern}; several are joined
 * @param ok matches the outcomes that mean success
 * @param onlyColumn the column that {@code only} must match; if it is empty, {@code only} is searched for in the line
 * @param only selects the lines to read
 */
public record FieldLayout(
        Map<Field, List<String>> columns,
        Map<Field, List<String>> groups,
        Optional<Pattern> pattern,
        Optional<Pattern> ok,
        String onlyColumn,
        Optional<Pattern> only) {
    private static final Pattern GROUP = Pattern.compile("(?<!\\\\)\\(\\?<(\\p{Alpha}\\p{Alnum}*)>");

    /** What a line can say about a record. */
    public enum Field {
        VALUE("value|payload|(?:msg|message|event|record)?_?id|seq\\w*"),
        TOPIC("topic"),
        PARTITION("part(?:ition)?"),
        OFFSET("off(?:set)?"),
        TIME("time\\w*|(?:\\w+_)?ts(?:_\\w+)?|t_\\w+|\\w+_at"),
        CLIENT("(?:client|consumer|producer|worker|writer|reader)\\w*"),
        OUTCOME("outcome|status|result|ok|success|acked");

        private final String usualNames;

        Field(String usualNames) {
            this.usualNames = usualNames;
        }

        /** Returns whether a column's name suggests this field. Only examples in messages rely on that. */
        boolean isSuggestedBy(String column) {
            return column.matches("(?i)(?:.*\\.)?(?:" + usualNames + ")");
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        private static Field of(String word, String what) {
            List<String> words = Arrays.stream(values()).map(Field::word).toList();
            if (!words.contains(word)) {
                throw new IllegalArgumentException(
                        "unknown " + what + " '" + word + "'; expected one of " + String.join(", ", words));
            }
            return values()[words.indexOf(word)];
        }
    }

    public FieldLayout {
        columns = Map.copyOf(columns);
        groups = Map.copyOf(groups);
    }

    /**
     * Parses the arguments of the options {@code --fields}, {@code --pattern}, {@code --ok} and {@code --only}.
     *
     * @throws IllegalArgumentException if they are malformed, or do not fit together
     */
    public static FieldLayout parse(
            Optional<String> fields, Optional<String> pattern, Optional<String> ok, Optional<String> only) {
        Map<Field, List<String>> columns = new EnumMap<>(Field.class);
        for (String entry : fields.map(text -> text.split(",", -1)).orElse(new String[0])) {
            String[] sides = entry.split("=", 2);
            Field field = Field.of(sides[0].strip(), "name in --fields");
            String names = sides[sides.length - 1].strip();
            if (columns.put(field, names.isEmpty() ? List.of() : List.of(names.split("\\+", -1))) != null) {
                throw new IllegalArgumentException("--fields has " + field.word() + " twice");
            }
        }
        Map<Field, List<String>> groups = GROUP.matcher(pattern.orElse(""))
                .results()
                .map(group -> group.group(1))
                .sorted()
                .collect(Collectors.groupingBy(name -> Field.of(name.replaceAll("\\d+$", ""), "group in --pattern")));
        String onlyColumn = "";
        if (fields.isPresent() && only.isPresent()) {
            onlyColumn = only.get().substring(0, Math.max(0, only.get().indexOf('=')));
            require(!onlyColumn.isEmpty(), "with --fields, --only needs a column and its text, as in op=send");
        }
        int regexStart = onlyColumn.isEmpty() ? 0 : onlyColumn.length() + 1;
        FieldLayout layout = new FieldLayout(
                columns,
                groups,
                pattern.map(text -> compile("--pattern", text, 0)),
                ok.map(text -> compile("--ok", text, Pattern.CASE_INSENSITIVE)),
                onlyColumn,
                only.map(text -> compile("--only", text.substring(regexStart), 0)));
        layout.validate();
        return layout;
    }

    private void validate() {
        require(has(Field.VALUE), "say where the value is, as in --fields value=id or --pattern 'id=(?<value>\\d+)'");
        require(
                has(Field.PARTITION) || !(has(Field.OFFSET) || has(Field.TOPIC)),
                "an offset or a topic needs a partition; if there is only one, add 'partition=' to --fields, or"
                        + " '(?<partition>)' to --pattern");
        require(ok.isEmpty() || has(Field.OUTCOME), "--ok needs an outcome in --fields or --pattern");
        require(pattern.isEmpty() || !groups.isEmpty(), "--pattern has no named group, such as (?<value>\\d+)");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    private static Pattern compile(String option, String regex, int flags) {
        try {
            return Pattern.compile(regex, flags);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    option + " is not a regular expression of Java: " + e.getDescription() + " at index "
                            + e.getIndex(),
                    e);
        }
    }

    boolean has(Field field) {
        return columns.containsKey(field) || groups.containsKey(field);
    }

    /** Returns all columns that the layout refers to. */
    List<String> columnNames() {
        return Stream.concat(
                        columns.values().stream().flatMap(List::stream),
                        Stream.of(onlyColumn).filter(name -> !name.isEmpty()))
                .distinct()
                .sorted()
                .toList();
    }
}
