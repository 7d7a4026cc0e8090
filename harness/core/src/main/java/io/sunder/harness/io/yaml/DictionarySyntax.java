package io.sunder.harness.io.yaml;

import io.sunder.harness.error.ScenarioException;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * The syntax of a mapping with arbitrary keys, such as Kafka's settings.
 *
 * @param values the syntax of each value
 * @param known the keys that editors propose
 * @param rule throws a {@link ScenarioException} for an invalid entry, given its key and its well-formed value
 */
public record DictionarySyntax(Syntax values, Supplier<Collection<String>> known, BiConsumer<YamlValue, YamlValue> rule)
        implements Syntax {
    /** Returns the syntax of a mapping in which every key is allowed. */
    public static DictionarySyntax of(Syntax values) {
        return new DictionarySyntax(values, List::of, (key, value) -> {});
    }

    @Override
    public void check(YamlValue mapping, SyntaxCheck check) {
        mapping.map().forEach((name, value) -> {
            try {
                values.check(value, check);
                rule.accept(mapping.key(name), value);
            } catch (ScenarioException e) {
                check.report(e);
            }
        });
    }

    @Override
    public ObjectNode jsonSchema(JsonSchemaWriter writer) {
        ObjectNode json = writer.any().put("type", "object");
        keys().forEach(key -> json.withObjectProperty("properties").set(key.name(), values.jsonSchema(writer)));
        return json.set("additionalProperties", values.jsonSchema(writer));
    }

    @Override
    public List<KeySyntax> keys() {
        return known.get().stream()
                .sorted()
                .map(name -> KeySyntax.key(name, values, ""))
                .toList();
    }
}
