package io.sunder.harness.io.yaml;

import io.sunder.harness.error.ScenarioException;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * The values that are allowed at one place of a YAML file. The parser checks a file against its syntax, and the JSON
 * Schema is generated from the same objects, so the two cannot disagree on keys, types, ranges or keywords. Rules that
 * relate several values are left to the parser.
 */
public interface Syntax {
    /** Accepts every value. */
    Syntax ANY = new Syntax() {
        @Override
        public void check(YamlValue value, SyntaxCheck check) {}

        @Override
        public ObjectNode jsonSchema(JsonSchemaWriter writer) {
            return writer.any();
        }
    };

    /**
     * Checks a value. Call it through {@link SyntaxCheck#check}.
     *
     * @param check receives the errors, and checks nested values
     * @throws ScenarioException for an error after which the value cannot be checked further
     */
    void check(YamlValue value, SyntaxCheck check);

    /** Returns a new JSON Schema that accepts the same values. */
    ObjectNode jsonSchema(JsonSchemaWriter writer);

    /** Returns the keys that a value or its items may have, to find the place where a misplaced key belongs. */
    default List<KeySyntax> keys() {
        return List.of();
    }

    /** Returns the value if it has this syntax, and otherwise throws a {@link ScenarioException} with all errors. */
    default YamlValue require(YamlValue value) {
        ParseErrors errors = new ParseErrors();
        errors.check(value, this, Map.of());
        errors.throwAny();
        return value;
    }
}
