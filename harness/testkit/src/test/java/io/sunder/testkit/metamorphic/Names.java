package io.sunder.testkit.metamorphic;

import static io.sunder.testkit.history.JsonHistory.has;

import io.sunder.testkit.history.JsonHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Changes to the names and numbers of topics, processes and nodes. New names sort in the reverse order. */
final class Names {
    private static final long MAX_NUMBER = 100_000;
    private static final Pattern PARTITION = Pattern.compile("(.+?)(-\\d+)?");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern NODE_NAME = Pattern.compile("(broker|controller|node)-");
    private static final Pattern NODE_OR_LINK = Pattern.compile("((broker-|controller-|node-)?\\d+|client|>)+");
    private static final Set<String> NODE_FIELDS =
            Set.of("leader", "isr", "elr", "reported-by", "replica", "replicas", "node");

    private Names() {}

    /** Renames all topics except Kafka's internal ones. The new names contain the numbers of nodes. */
    static JsonHistory renameTopics(JsonHistory history) {
        Map<String, String> renamed = new TreeMap<>();
        for (String partition : partitions(history)) {
            Matcher parts = PARTITION.matcher(partition);
            if (parts.matches()
                    && !partition.startsWith("__")
                    && !NUMBER.matcher(partition).matches()) {
                renamed.putIfAbsent(parts.group(1), "broker-1.2." + (MAX_NUMBER - renamed.size()) + "x");
            }
        }
        UnaryOperator<String> rename = name -> {
            Matcher parts = PARTITION.matcher(name);
            return parts.matches() && renamed.containsKey(parts.group(1))
                    ? renamed.get(parts.group(1)) + name.substring(parts.end(1))
                    : name;
        };
        history.header().ifPresent(header -> replaceNames(header.path("topics"), rename));
        for (ObjectNode event : history.events()) {
            Stream.of("value", "consumed", "leader-epochs").forEach(field -> replaceNames(event.path(field), rename));
        }
        return history;
    }

    /** Returns the partitions to which records were sent, or from which they were polled. */
    static Set<String> partitions(JsonHistory history) {
        Set<String> partitions = new TreeSet<>();
        for (JsonNode event : history.events()) {
            for (JsonNode operation : event.path("value")) {
                String function = operation.path(0).asString("");
                if (function.equals("send")) {
                    partitions.add(operation.path(1).asString());
                } else if (function.equals("poll")) {
                    partitions.addAll(operation.path(1).propertyNames());
                }
            }
        }
        return partitions;
    }

    static JsonHistory renumberProcesses(JsonHistory history) {
        history.events().forEach(event -> JsonHistory.mapFields(event, Set.of("process", "producer"), Names::reversed));
        return history;
    }

    /** Gives brokers and controllers names that do not show their role. */
    static JsonHistory renameNodes(JsonHistory history) {
        faults(history)
                .forEach(fault -> replaceNames(
                        fault.path("targets"),
                        target -> NODE_NAME.matcher(target).replaceAll("host-")));
        return history;
    }

    static JsonHistory renumberNodes(JsonHistory history) {
        UnaryOperator<String> renumber = name -> NODE_OR_LINK.matcher(name).matches()
                ? NUMBER.matcher(name).replaceAll(id -> Long.toString(reversed(Long.parseLong(id.group()))))
                : name;
        for (ObjectNode event : history.events()) {
            JsonHistory.mapFields(event, NODE_FIELDS, id -> id < 0 ? id : reversed(id));
        }
        for (JsonNode fault : faults(history)) {
            JsonNode effects = fault.path("effects");
            JsonHistory.mapFields(effects, Set.copyOf(effects.propertyNames()), Names::reversed);
            replaceNames(effects, renumber);
            replaceNames(fault.path("targets"), renumber);
        }
        return history;
    }

    private static long reversed(long number) {
        return MAX_NUMBER - number;
    }

    private static List<JsonNode> faults(JsonHistory history) {
        return history.events().stream()
                .filter(event -> has(event, "process", "nemesis"))
                .map(event -> event.path("value"))
                .toList();
    }

    /** Applies a function to all strings and field names in a tree. */
    private static void replaceNames(JsonNode tree, UnaryOperator<String> rename) {
        if (tree instanceof ObjectNode object) {
            List<String> names = new ArrayList<>(object.propertyNames());
            names.forEach(name -> object.set(rename.apply(name), replaced(object.remove(name), rename)));
        } else if (tree instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, replaced(array.get(i), rename));
            }
        }
    }

    private static JsonNode replaced(JsonNode node, UnaryOperator<String> rename) {
        replaceNames(node, rename);
        return node.isString() ? StringNode.valueOf(rename.apply(node.asString())) : node;
    }
}
