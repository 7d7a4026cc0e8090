package io.sunder.harness.io.yaml;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The syntax of a list with at least {@code minItems} items. */
public record ListSyntax(Syntax items, int minItems) implements Syntax {
    @Override
    public void check(YamlValue value, SyntaxCheck check) {
        if (value.list().size() < minItems) {
            throw value.error(
                    minItems == 1 ? "at least one item was expected" : "at least " + minItems + " items were expected");
        }
        value.list().forEach(item -> check.check(item, items));
    }

    @Override
    public ObjectNode jsonSchema(JsonSchemaWriter writer) {
        ObjectNode json = writer.any().put("type", "array");
        if (minItems > 0) {
            json.put("minItems", minItems);
        }
        return json.set("items", items.jsonSchema(writer));
    }

    @Override
    public List<KeySyntax> keys() {
        return items.keys();
    }
}
