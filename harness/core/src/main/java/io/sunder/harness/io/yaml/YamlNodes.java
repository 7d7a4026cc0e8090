package io.sunder.harness.io.yaml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Makes changed copies of a YAML tree. No node is modified, since an alias may share it with another key. A changed
 * collection keeps its start mark, and so its position.
 */
final class YamlNodes {

    private YamlNodes() {}

    /** Returns a collection with the value of a key, or of an index in a list. An empty value removes it. */
    static Node with(Node collection, String key, Optional<Node> value, String origin) {
        Optional<Mark> mark = collection.getStartMark();
        if (collection instanceof SequenceNode list) {
            List<Node> items = new ArrayList<>(list.getValue());
            int index = Integer.parseInt(key);
            value.ifPresentOrElse(item -> items.set(index, item), () -> items.remove(index));
            return new SequenceNode(Tag.SEQ, true, items, FlowStyle.AUTO, mark, mark);
        }
        List<NodeTuple> entries = new ArrayList<>(((MappingNode) collection).getValue());
        Predicate<NodeTuple> hasKey = entry ->
                entry.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key);
        if (value.isEmpty()) {
            entries.removeIf(hasKey);
        } else if (entries.stream().noneMatch(hasKey)) {
            entries.add(new NodeTuple(of(key, origin), value.get()));
        } else {
            entries.replaceAll(entry -> hasKey.test(entry) ? new NodeTuple(entry.getKeyNode(), value.get()) : entry);
        }
        return new MappingNode(Tag.MAP, true, entries, FlowStyle.AUTO, mark, mark);
    }

    /** Replaces each plain value and key, given its path. Returns the same node if nothing inside it changes. */
    static Node replacingScalars(Node node, String path, BiFunction<String, Node, Node> replacement) {
        Optional<Mark> mark = node.getStartMark();
        if (node instanceof SequenceNode list) {
            List<Node> items = new ArrayList<>();
            list.getValue()
                    .forEach(item -> items.add(replacingScalars(item, path + "[" + items.size() + "]", replacement)));
            return items.equals(list.getValue())
                    ? node
                    : new SequenceNode(Tag.SEQ, true, items, FlowStyle.AUTO, mark, mark);
        } else if (node instanceof MappingNode mapping) {
            List<NodeTuple> entries = new ArrayList<>();
            for (NodeTuple entry : mapping.getValue()) {
                Node key = replacingScalars(entry.getKeyNode(), path, replacement);
                String inner = key instanceof ScalarNode name ? path + "." + name.getValue() : path;
                Node value = replacingScalars(entry.getValueNode(), inner, replacement);
                boolean same = key.equals(entry.getKeyNode()) && value.equals(entry.getValueNode());
                entries.add(same ? entry : new NodeTuple(key, value));
            }
            return entries.equals(mapping.getValue())
                    ? node
                    : new MappingNode(Tag.MAP, true, entries, FlowStyle.AUTO, mark, mark);
        }
        return replacement.apply(path, node);
    }

    /** Converts a value whose errors name an origin in place of a position. */
    static Node of(Object value, String origin) {
        Optional<Mark> mark = Optional.of(new Mark(origin, 0, -1, -1, new int[0], 0));
        return switch (value) {
            case YamlValue yaml -> of(yaml.isMap() ? yaml.map() : yaml.isList() ? yaml.list() : yaml.text(), origin);
            case Map<?, ?> map -> {
                List<NodeTuple> entries = new ArrayList<>();
                map.forEach((key, inner) -> entries.add(new NodeTuple(of(key, origin), of(inner, origin))));
                yield new MappingNode(Tag.MAP, true, entries, FlowStyle.AUTO, mark, mark);
            }
            case Collection<?> list -> {
                List<Node> items = list.stream().map(item -> of(item, origin)).toList();
                yield new SequenceNode(Tag.SEQ, true, items, FlowStyle.AUTO, mark, mark);
            }
            default ->
                new ScalarNode(Tag.STR, true, YamlMapping.plain(value).toString(), ScalarStyle.PLAIN, mark, mark);
        };
    }
}
