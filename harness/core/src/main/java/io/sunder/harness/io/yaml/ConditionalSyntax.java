package io.sunder.harness.io.yaml;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A mapping whose keys depend on one of its entries.
 *
 * @param key the key of that entry
 * @param value the value that the entry must have; empty if it only has to exist
 * @param then the syntax of a mapping with the entry
 * @param otherwise the syntax of every other value
 */
public record ConditionalSyntax(String key, Optional<String> value, Syntax then, Syntax otherwise) implements Syntax {
    @Override
    public void check(YamlValue mapping, SyntaxCheck check) {
        YamlValue found = mapping.isMap() ? mapping.map().get(key) : null;
        boolean holds = found != null && value.map(found::is).orElse(true);
        (holds ? then : otherwise).check(mapping, check);
    }

    @Override
    public ObjectNode jsonSchema(JsonSchemaWriter writer) {
        ObjectNode json = writer.any();
        ObjectNode condition = json.putObject("if").put("type", "object");
        condition.putArray("required").add(key);
        value.ifPresent(text -> condition.putObject("properties").putObject(key).put("const", text));
        if (value.isEmpty()) {
            // Editors propose only the keys of the branch that applies, and the other branch may lack this one.
            then.keys().stream()
                    .filter(one -> one.name().equals(key))
                    .findFirst()
                    .ifPresent(one -> json.putObject("properties").set(key, one.jsonSchema(writer)));
        }
        json.set("then", then.jsonSchema(writer));
        return json.set("else", otherwise.jsonSchema(writer));
    }

    @Override
    public List<KeySyntax> keys() {
        return Stream.concat(then.keys().stream(), otherwise.keys().stream()).toList();
    }
}
