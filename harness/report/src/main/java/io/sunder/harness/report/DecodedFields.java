package io.sunder.harness.report;

import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.EnumNamingStrategies;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The decoded fields of a message or a metadata change, as JSON text of a bounded size, with the names of the trace
 * file.
 */
final class DecodedFields {
    /** Of a longer list of batches or transactions, only this many are kept at either end. */
    private static final int KEPT_AT_EACH_END = 3;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
            .enumNamingStrategy(EnumNamingStrategies.KEBAB_CASE)
            .build();

    private final Set<String> partitions;

    /** Creates an instance that lists the given partitions and the metadata log, and only counts others. */
    DecodedFields(Set<String> partitions) {
        this.partitions = partitions;
    }

    String of(MessageBody body) {
        return bound(MAPPER.<ObjectNode>valueToTree(body).without("is")).toString();
    }

    String of(MetadataChange.State state) {
        return bound(MAPPER.<ObjectNode>valueToTree(state).without("of")).toString();
    }

    private JsonNode bound(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(bound(field.getValue())));
        } else if (node.path(0).isObject()) {
            return boundList(node);
        }
        return node.isString() ? MAPPER.stringNode(ArrowLabel.abbreviate(node.asString())) : node;
    }

    private ArrayNode boundList(JsonNode list) {
        List<JsonNode> kept = new ArrayList<>(list.values());
        int gap = KEPT_AT_EACH_END;
        if (list.path(0).has("partition")) {
            kept = list.valueStream()
                    .filter(part -> isListed(part.path("partition").asString("")))
                    .limit(partitions.size() + 1L)
                    .toList();
            gap = kept.size();
        } else if (kept.size() > 2 * KEPT_AT_EACH_END) {
            kept.subList(KEPT_AT_EACH_END, kept.size() - KEPT_AT_EACH_END).clear();
        }
        ArrayNode bounded = MAPPER.createArrayNode();
        kept.forEach(item -> bounded.add(bound(item)));
        return kept.size() == list.size()
                ? bounded
                : bounded.insert(gap, (list.size() - kept.size()) + " not in this report");
    }

    private boolean isListed(String partition) {
        return partitions.contains(partition) || partition.equals(MetadataChange.LOG);
    }
}
