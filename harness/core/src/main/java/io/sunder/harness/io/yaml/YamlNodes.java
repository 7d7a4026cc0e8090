package io.sunder.harness.io.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Makes changed copies of a YAML tree. No node is modified, since an alias may share it with another key. */
final class YamlNodes {
    private YamlNodes() {}

    /** See {@link YamlValue#with}. */
    static Node with(Node node, List<String> keys, Object value, String origin) {
        Optional<Mark> noPosition = Optional.of(new Mark(origin, 0, -1, -1, new int[0], 0));
        if (keys.isEmpty()) {
            return node(value, noPosition);
        }
        if (!(node instanceof MappingNode mapping)) {
            return node;
        }
        List<NodeTuple> entries = new ArrayList<>(mapping.getValue());
        if (entries.stream().noneMatch(entry -> hasKey(entry, keys.get(0)))) {
            entries.add(new NodeTuple(node(keys.get(0), noPosition), node(Map.of(), noPosition)));
        }
        entries.replaceAll(entry -> hasKey(entry, keys.get(0))
                ? new NodeTuple(entry.getKeyNode(), with(entry.getValueNode(), rest(keys), value, origin))
                : entry);
        return mapping(entries, mapping.getStartMark());
    }

    /** See {@link YamlValue#without}. */
    static Node without(Node node, List<String> keys) {
        if (!(node instanceof MappingNode mapping)) {
            return node;
        }
        List<NodeTuple> entries = new ArrayList<>();
        for (NodeTuple entry : mapping.getValue()) {
            if (!hasKey(entry, keys.get(0))) {
                entries.add(entry);
            } else if (keys.size() > 1) {
                entries.add(new NodeTuple(entry.getKeyNode(), without(entry.getValueNode(), rest(keys))));
            }
        }
        return mapping(entries, mapping.getStartMark());
    }

    private static boolean hasKey(NodeTuple entry, String key) {
        return entry.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key);
    }

    private static List<String> rest(List<String> keys) {
        return keys.subList(1, keys.size());
    }

    private static Node node(Object value, Optional<Mark> mark) {
        if (value instanceof Map<?, ?> map) {
            List<NodeTuple> entries = new ArrayList<>();
            map.forEach((key, inner) -> entries.add(new NodeTuple(node(key, mark), node(inner, mark))));
            return mapping(entries, mark);
        } else if (value instanceof List<?> list) {
            List<Node> items = list.stream().map(item -> node(item, mark)).toList();
            return new SequenceNode(Tag.SEQ, true, items, FlowStyle.AUTO, mark, mark);
        }
        return new ScalarNode(Tag.STR, true, YamlMapping.plain(value).toString(), ScalarStyle.PLAIN, mark, mark);
    }

    private static Node mapping(List<NodeTuple> entries, Optional<Mark> mark) {
        return new MappingNode(Tag.MAP, true, entries, FlowStyle.AUTO, mark, mark);
    }
}
