package io.sunder.histories.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts nodes, partitions and other targets of faults into words, such as {@code brokers 1 and 3}. */
public final class TargetText {
    private static final int MAX_LISTED = 3;
    private static final Pattern NODE = Pattern.compile("(broker|controller|instance|service|node)-(\\d{1,9})");
    private static final Pattern ID = Pattern.compile("\\d+");

    /** What {@link #list} writes for nodes. */
    private static final Pattern LISTED_NODES =
            Pattern.compile("\\b(broker|controller)(?:s (?:\\d+, )*\\d+ and)? \\d+");

    private static final Pattern PARTITION = Pattern.compile(".+-\\d+");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z-]+)(?:\\|([a-z]+))?}");

    private TargetText() {}

    /** Lists targets such as {@code broker-1} and {@code orders-0}. Of many partitions, it gives only the number. */
    public static String list(Collection<String> targets) {
        Map<String, Set<Integer>> nodes = new TreeMap<>();
        Set<String> others = new TreeSet<>();
        for (String target : targets) {
            Matcher node = NODE.matcher(target);
            if (node.matches()) {
                nodes.computeIfAbsent(node.group(1), role -> new TreeSet<>()).add(Integer.valueOf(node.group(2)));
            } else {
                others.add(LinkNames.printed(target));
            }
        }
        List<String> parts = new ArrayList<>();
        nodes.forEach((role, ids) -> parts.add(role + (ids.size() == 1 ? " " : "s ") + joined(ids)));
        if (others.size() <= MAX_LISTED) {
            parts.addAll(others);
        } else {
            boolean partitions = others.stream().allMatch(PARTITION.asMatchPredicate())
                    && targets.stream().noneMatch(target -> target.contains(">"));
            parts.add(others.size() + (partitions ? " partitions" : " targets"));
        }
        return joined(parts);
    }

    /**
     * Adds the scenario's names to the nodes that a sentence {@linkplain #list lists}, as in {@code broker 2 (slow)}.
     *
     * @param names the names by target, such as {@code broker-2}
     */
    public static String named(String sentence, Map<String, String> names) {
        return LISTED_NODES
                .matcher(sentence)
                .replaceAll(nodes ->
                        Matcher.quoteReplacement(ID.matcher(nodes.group()).replaceAll(id -> {
                            String name = names.get(nodes.group(1) + "-" + id.group());
                            return Matcher.quoteReplacement(id.group() + (name == null ? "" : " (" + name + ")"));
                        })));
    }

    /** Returns a text such as {@code 1, 2 and 3}. */
    public static String joined(Collection<?> items) {
        List<String> all = items.stream().map(String::valueOf).toList();
        return all.isEmpty() ? "" : Suggestion.listed(all, "and");
    }

    /**
     * Completes a sentence. {@code {targets}} stands for the {@link #list} of the targets, {@code {is|are}} for the
     * form that agrees with their number, and any other name in braces for the setting of that name.
     */
    public static String fill(String template, Collection<String> targets, Map<?, ?> settings) {
        Map<Object, Object> values = new LinkedHashMap<>(settings);
        values.put("targets", list(targets));
        return PLACEHOLDER.matcher(template).replaceAll(found -> {
            Object value = found.group(2) == null
                    ? values.getOrDefault(found.group(1), found.group())
                    : found.group(targets.size() == 1 ? 1 : 2);
            return Matcher.quoteReplacement(
                    value instanceof Map<?, ?> entries ? joined(entries.entrySet()) : value.toString());
        });
    }
}
