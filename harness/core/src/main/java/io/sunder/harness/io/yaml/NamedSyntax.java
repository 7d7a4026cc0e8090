package io.sunder.harness.io.yaml;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * A syntax that is used in many places, and that a JSON Schema therefore defines once. If its values refer to
 * something, such as a node, the parser can look them up by this name; see {@link ParseErrors#check}.
 */
public record NamedSyntax(String name, Syntax syntax) implements Syntax {
    @Override
    public void check(YamlValue value, SyntaxCheck check) {
        syntax.check(value, check);
        check.resolver(name).ifPresent(resolver -> resolver.accept(value));
    }

    @Override
    public ObjectNode jsonSchema(JsonSchemaWriter writer) {
        return writer.reference(name, syntax);
    }

    @Override
    public List<KeySyntax> keys() {
        return syntax.keys();
    }
}
