package io.sunder.harness.io.yaml;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Two alternatives. The values that {@code isFirst} accepts must have the first syntax, and all others the second. */
public record ChoiceSyntax(Predicate<YamlValue> isFirst, Syntax first, Syntax second) implements Syntax {
    /** Returns the syntax of one item, or of a list of at least one. */
    public static Syntax oneOrList(Syntax item) {
        return listOr(new ListSyntax(item, 1), item);
    }

    /** Returns the syntax of a list or of another value. */
    public static Syntax listOr(Syntax list, Syntax other) {
        return new ChoiceSyntax(YamlValue::isList, list, other);
    }

    /** Returns the syntax of a mapping or of another value. */
    public static Syntax mappingOr(Syntax mapping, Syntax other) {
        return new ChoiceSyntax(YamlValue::isMap, mapping, other);
    }

    /** Returns the syntax of a keyword or of another value, such as {@code all} or a number. */
    public static Syntax keywordOr(List<String> keywords, Syntax other) {
        return new ChoiceSyntax(
                value -> keywords.stream().anyMatch(value::is),
                ScalarSyntax.oneOf(() -> keywords, YamlValue::text),
                other);
    }

    @Override
    public void check(YamlValue value, SyntaxCheck check) {
        (isFirst.test(value) ? first : second).check(value, check);
    }

    @Override
    public ObjectNode jsonSchema(JsonSchemaWriter writer) {
        ObjectNode json = writer.any();
        // The second is the usual form. If neither matches, editors report the error of the one that is listed first.
        json.putArray("anyOf").add(second.jsonSchema(writer)).add(first.jsonSchema(writer));
        return json;
    }

    @Override
    public List<KeySyntax> keys() {
        return Stream.concat(first.keys().stream(), second.keys().stream()).toList();
    }
}
