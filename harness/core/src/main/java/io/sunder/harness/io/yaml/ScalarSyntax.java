package io.sunder.harness.io.yaml;

import io.sunder.harness.error.ScenarioException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The syntax of a plain value, such as a number or a keyword.
 *
 * @param rule throws a {@link ScenarioException} for an invalid value
 * @param schema adds the equivalent keywords to an empty JSON Schema
 */
public record ScalarSyntax(Consumer<YamlValue> rule, Consumer<ObjectNode> schema) implements Syntax {
    /** Any plain value. Sunder reads {@code 5} and {@code true} as text too. */
    public static final Syntax TEXT = new NamedSyntax("text", new ScalarSyntax(YamlValue::text, ScalarSyntax::anyType));

    public static final Syntax BOOLEAN = new ScalarSyntax(YamlValue::bool, schema -> schema.put("type", "boolean"));

    public static final Syntax DURATION = new NamedSyntax(
            "duration", matching(DurationText.REGEX, YamlValue::duration).examples("500ms", "5s", "1m30s"));

    /** Returns the syntax of an integer within inclusive bounds. */
    public static ScalarSyntax integer(long min, long max) {
        return new ScalarSyntax(value -> value.number(min, max), schema -> {
            schema.put("type", "integer");
            // Editors compute with doubles, which cannot represent the bounds of a long.
            if (min > Long.MIN_VALUE) {
                schema.put("minimum", min);
            }
            if (max < Long.MAX_VALUE) {
                schema.put("maximum", max);
            }
        });
    }

    /**
     * Returns the syntax of a text that matches a regular expression.
     *
     * @param isNot the error text for any other value, such as {@code is not a valid topic name}
     */
    public static ScalarSyntax matching(String regex, String isNot) {
        Pattern pattern = Pattern.compile(regex);
        return new ScalarSyntax(
                value -> {
                    if (!pattern.matcher(value.text()).matches()) {
                        throw value.error("'" + value.text() + "' " + isNot);
                    }
                },
                schema -> anyType(schema.put("pattern", "^(?:" + regex + ")$")));
    }

    /** Returns the syntax of a string that {@code rule} checks, and that a JSON Schema describes by a pattern. */
    public static ScalarSyntax matching(String regex, Consumer<YamlValue> rule) {
        return new ScalarSyntax(rule, schema -> schema.put("type", "string").put("pattern", "^(?:" + regex + ")$"));
    }

    /** Returns the syntax of the {@link YamlValue#keyword}s of an enum. */
    public static ScalarSyntax constants(Class<? extends Enum<?>> type, String isNot) {
        return keywords(
                Stream.of(type.getEnumConstants()).map(YamlValue::keyword).toList(), isNot);
    }

    /**
     * Returns the syntax of one of a few keywords.
     *
     * @param isNot the error text for any other value, such as {@code is not a direction}
     */
    public static ScalarSyntax keywords(List<String> keywords, String isNot) {
        return oneOf(() -> keywords, value -> {
            if (!keywords.contains(value.text())) {
                throw value.notOneOf(keywords, isNot);
            }
        });
    }

    /** Returns the syntax of a name from a registry. Editors show the description of each name. */
    public static ScalarSyntax described(Map<String, String> descriptions, String isNot) {
        List<String> names = List.copyOf(descriptions.keySet());
        ScalarSyntax plain = keywords(names, isNot);
        return new ScalarSyntax(plain.rule, plain.schema.andThen(schema -> {
            ArrayNode texts = schema.putArray("enumDescriptions");
            names.forEach(name -> texts.add(descriptions.get(name)));
        }));
    }

    /** Returns the syntax of one of several names, which {@code rule} checks. */
    public static ScalarSyntax oneOf(Supplier<List<String>> names, Consumer<YamlValue> rule) {
        return new ScalarSyntax(rule, schema -> {
            ArrayNode values = schema.putArray("enum");
            names.get().forEach(name -> values.add(JsonSchemaWriter.scalar(name)));
        });
    }

    /** Returns a copy that checks values with another rule. */
    public ScalarSyntax checkedBy(Consumer<YamlValue> otherRule) {
        return new ScalarSyntax(otherRule, schema);
    }

    /** Returns a copy with values that editors propose. */
    public ScalarSyntax examples(String... examples) {
        return new ScalarSyntax(rule, schema.andThen(json -> {
            ArrayNode values = json.putArray("examples");
            Stream.of(examples).forEach(example -> values.add(JsonSchemaWriter.scalar(example)));
        }));
    }

    private static void anyType(ObjectNode schema) {
        schema.putArray("type").add("string").add("number").add("boolean");
    }

    @Override
    public void check(YamlValue value, SyntaxCheck check) {
        rule.accept(value);
    }

    @Override
    public ObjectNode jsonSchema(JsonSchemaWriter writer) {
        ObjectNode json = writer.any();
        schema.accept(json);
        return json;
    }
}
