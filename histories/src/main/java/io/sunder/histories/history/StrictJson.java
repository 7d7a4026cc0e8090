package io.sunder.histories.history;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.databind.EnumNamingStrategies;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Binds the JSON of evidence to records. Fields and enum constants have their names in kebab case. Unknown fields are
 * ignored, and no value is converted to another type.
 *
 * <p>A field is required unless it is an optional, is {@link OmittedIfEmpty}, or has JSON as the {@code defaultValue}
 * of its {@code JsonProperty}. Only an optional may be null.
 */
public final class StrictJson {
    /** Marks a component that is absent from the JSON if it is false or an empty list. */
    @Retention(RetentionPolicy.RUNTIME)
    @JacksonAnnotationsInside
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public @interface OmittedIfEmpty {}

    /**
     * Marks a record that occurs so often that it is written as the array of its components. It must have only its
     * canonical constructor. An object is read as well.
     */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Row {}

    /** The lowest number that a reader accepts for a component, or for each of its elements. */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Minimum {
        long value();
    }

    public static final JsonMapper MAPPER = mapper();

    private static final int MAX_QUOTED_LENGTH = 80;

    private StrictJson() {}

    private static JsonMapper mapper() {
        JsonMapper.Builder builder = JsonMapper.builder()
                .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
                .enumNamingStrategy(EnumNamingStrategies.KEBAB_CASE)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
                .changeDefaultVisibility(old -> old.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE))
                .changeDefaultPropertyInclusion(old -> old.withValueInclusion(JsonInclude.Include.NON_ABSENT))
                .changeDefaultNullHandling(old -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
                .addModule(RecordInstantiator.module());
        for (CoercionInputShape shape : CoercionInputShape.values()) {
            builder.withCoercionConfigDefaults(config -> config.setCoercion(shape, CoercionAction.Fail));
        }
        for (Class<?> optional : List.of(Optional.class, OptionalInt.class, OptionalLong.class)) {
            builder.withConfigOverride(
                    optional, config -> config.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.SET)));
        }
        return builder.build();
    }

    /**
     * Reads a required value.
     *
     * @param name the path of the value, for messages
     * @throws MalformedEventException with the path of the invalid field, what was expected and what was found
     */
    public static <T> T read(JsonNode json, String name, Class<T> type) {
        if (json.isMissingNode()) {
            throw new MalformedEventException(name + " is missing");
        } else if (json.isNull()) {
            throw invalid(name, expected(type), json);
        }
        try {
            return MAPPER.treeToValue(json, type);
        } catch (JacksonException e) {
            throw explain(e, json, name);
        }
    }

    /** Like {@link #read}, for a field that may be absent or null. */
    public static <T> Optional<T> field(JsonNode owner, String name, Class<T> type) {
        return owner.hasNonNull(name) ? Optional.of(read(owner.get(name), name, type)) : Optional.empty();
    }

    /** Like {@link #field}, for an object that is empty by default. */
    public static ObjectNode object(JsonNode owner, String name) {
        return field(owner, name, ObjectNode.class).orElseGet(MAPPER::createObjectNode);
    }

    /** Like {@link #field}, for a list that is empty by default. */
    public static <T> List<T> list(JsonNode owner, String name, Class<T> elementType) {
        List<T> elements = new ArrayList<>();
        for (JsonNode element : field(owner, name, ArrayNode.class).orElseGet(MAPPER::createArrayNode)) {
            elements.add(read(element, name + "[" + elements.size() + "]", elementType));
        }
        return elements;
    }

    /** Like {@link #read}, for a name that may be written as an integer. */
    public static String identifier(JsonNode json, String name) {
        return json.isIntegralNumber() ? json.asString() : read(json, name, String.class);
    }

    /** Throws {@link MalformedEventException} if an object, which messages call {@code name}, has another field. */
    static void requireKnown(JsonNode object, String name, List<String> known) {
        for (String field : object.propertyNames()) {
            if (!known.contains(field)) {
                throw new MalformedEventException(
                        name + " has no field '" + field + "'; " + Suggestion.orAll(field, known));
            }
        }
    }

    /** Like {@link #requireKnown}, but accepts a field whose name is not similar to a known one. */
    static void rejectMisspelt(JsonNode object, String name, List<String> known) {
        ObjectNode similar = MAPPER.createObjectNode();
        object.propertyNames().stream()
                .filter(field -> Suggestion.nearest(field, known).isPresent())
                .forEach(similar::putNull);
        requireKnown(similar, name, known);
    }

    /** Returns the error for a value that is not what was expected. */
    public static MalformedEventException invalid(String path, String expected, JsonNode found) {
        String text = found.isMissingNode() ? "nothing" : found.toString();
        return new MalformedEventException(path + " must be " + expected + ", found "
                + (text.length() > MAX_QUOTED_LENGTH ? text.substring(0, MAX_QUOTED_LENGTH) + "..." : text));
    }

    /** Describes the failure to bind a value in terms of its JSON, since Jackson's messages name Java classes. */
    public static MalformedEventException explain(JacksonException failure, JsonNode json, String name) {
        String path = name;
        JsonNode found = json;
        for (JacksonException.Reference step : failure.getPath()) {
            String field = step.getPropertyName();
            path += field == null ? "[" + step.getIndex() + "]" : "." + field;
            found = field == null ? found.path(step.getIndex()) : found.path(field);
        }
        if (found.isNull()) {
            return new MalformedEventException(path + " must not be null");
        } else if (failure instanceof InvalidTypeIdException unknown) {
            Class<?> base = unknown.getBaseType().getRawClass();
            String tag = base.getAnnotation(JsonTypeInfo.class).property();
            return invalid(path + "." + tag, "a name that the format defines", found.path(tag));
        } else if (failure instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
            return invalid(path, expected(mismatch.getTargetType()), found.isMissingNode() ? json : found);
        } else if (failure instanceof InputCoercionException) {
            return new MalformedEventException(path + " is out of range: " + found);
        }
        Throwable cause = failure.getCause();
        return new MalformedEventException(
                cause == null ? path + " " + failure.getOriginalMessage() : path + ": " + cause.getMessage());
    }

    private static String expected(Class<?> type) {
        if (type.isEnum()) {
            return "one of " + MAPPER.writeValueAsString(type.getEnumConstants());
        } else if (type == String.class) {
            return "a string";
        } else if (type == boolean.class || type == Boolean.class) {
            return "true or false";
        } else if (List.class.isAssignableFrom(type) || type == ArrayNode.class) {
            return "a list";
        }
        boolean number = type.isPrimitive() || Number.class.isAssignableFrom(type);
        return number || type == OptionalInt.class || type == OptionalLong.class ? "an integer" : "an object";
    }
}
