package io.sunder.harness.io.yaml;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * One key of a {@link MappingSyntax}.
 *
 * @param description what the key means; editors show it
 * @param defaultValue the text of the value that applies if the key is absent
 * @param needs another key that must accompany this one
 * @param synonyms names that users try in place of this key. They are errors, which suggest this key.
 */
public record KeySyntax(
        String name,
        Syntax syntax,
        String description,
        Use use,
        Optional<String> defaultValue,
        Optional<String> needs,
        List<String> synonyms) {
    /** Who writes a key, and whether they must. */
    public enum Use {
        OPTIONAL,
        REQUIRED,
        /** Users do not write the key. Its syntax is checked, but it is never listed or proposed. */
        INTERNAL
    }

    public KeySyntax {
        synonyms = List.copyOf(synonyms);
    }

    /** Returns an optional key without a default. */
    public static KeySyntax key(String name, Syntax syntax, String description) {
        return new KeySyntax(name, syntax, description, Use.OPTIONAL, Optional.empty(), Optional.empty(), List.of());
    }

    /** Returns a key that users do not write. */
    public static KeySyntax internal(String name, Syntax syntax) {
        return new KeySyntax(name, syntax, "", Use.INTERNAL, Optional.empty(), Optional.empty(), List.of());
    }

    public KeySyntax required() {
        return new KeySyntax(name, syntax, description, Use.REQUIRED, defaultValue, needs, synonyms);
    }

    /** Returns a copy with a default, which is a text, a number, a boolean, a duration or an enum constant. */
    public KeySyntax orElse(Object value) {
        Optional<String> text = Optional.of(YamlMapping.plain(value).toString());
        return new KeySyntax(name, syntax, description, use, text, needs, synonyms);
    }

    public KeySyntax needing(String other) {
        return new KeySyntax(name, syntax, description, use, defaultValue, Optional.of(other), synonyms);
    }

    public KeySyntax withSynonyms(String... names) {
        return new KeySyntax(name, syntax, description, use, defaultValue, needs, List.of(names));
    }

    ObjectNode jsonSchema(JsonSchemaWriter writer) {
        ObjectNode json = writer.any().put("description", description);
        defaultValue.ifPresent(text -> json.set("default", JsonSchemaWriter.scalar(text)));
        return json.setAll(syntax.jsonSchema(writer));
    }
}
