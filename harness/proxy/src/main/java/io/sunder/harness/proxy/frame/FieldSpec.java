package io.sunder.harness.proxy.frame;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.NullableSchema;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.jspecify.annotations.Nullable;

/**
 * A field of a Kafka message in a flexible version (KIP-482), as plain data that can be sent to another process.
 *
 * @param type {@value #STRUCT}, {@value #ARRAY}, {@value #TAGS}, or the name of a constant of Kafka's {@link Type}
 * @param tag the tag of a tagged field, otherwise -1
 * @param fields the fields of a struct, the tagged fields, or the one element of an array
 */
public record FieldSpec(String name, String type, boolean nullable, int tag, List<FieldSpec> fields) {

    public static final String STRUCT = "struct";
    public static final String ARRAY = "array";
    public static final String TAGS = "tags";

    public FieldSpec {
        fields = List.copyOf(fields);
    }

    /**
     * Returns Kafka's reader and writer of this field, or throws {@link IllegalArgumentException} for an unknown type.
     */
    Type toType() {
        return switch (type) {
            case STRUCT -> {
                Schema schema =
                        new Schema(fields.stream().map(FieldSpec::toField).toArray(Field[]::new));
                yield nullable ? new NullableSchema(schema) : schema;
            }
            case ARRAY ->
                nullable
                        ? CompactArrayOf.nullable(fields.get(0).toType())
                        : new CompactArrayOf(fields.get(0).toType());
            case TAGS ->
                new TaggedFields(fields.stream().collect(Collectors.toMap(FieldSpec::tag, FieldSpec::toField)));
            default -> primitive();
        };
    }

    private Field toField() {
        return new Field(name, toType());
    }

    private Type primitive() {
        try {
            return (Type) Type.class.getField(type).get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("its field " + name + " has the unknown type " + type, e);
        }
    }

    private Optional<FieldSpec> counterpart(FieldSpec field) {
        return fields.stream()
                .filter(own -> own.name.equals(field.name)
                        && own.type.replace("NULLABLE_", "").equals(field.type.replace("NULLABLE_", "")))
                .findFirst();
    }

    /** Returns the name of a field of an older version that this one lacks, or has with another type. */
    Optional<String> firstMissing(FieldSpec older) {
        return older.fields.stream()
                .flatMap(field ->
                        counterpart(field).map(own -> own.firstMissing(field)).orElse(Optional.of(field.name)).stream())
                .findFirst();
    }

    /**
     * Converts a value of this field to another version of it. Fields that only this version has are left out, and
     * those that only the other has are zero or empty.
     *
     * @param target {@code other.toType()}
     */
    @Nullable
    Object convert(@Nullable Object value, FieldSpec other, Type target) {
        if (value instanceof Struct from) {
            Struct to = new Struct((Schema) target);
            for (FieldSpec field : other.fields) {
                Type type = to.schema().get(field.name).def.type;
                Optional<FieldSpec> own = counterpart(field);
                to.set(field.name, own.isPresent() ? own.get().convert(from.get(field.name), field, type) : zero(type));
            }
            return to;
        } else if (value instanceof Object[] elements) {
            Type element = target.arrayElementType().orElseThrow();
            return Stream.of(elements)
                    .map(each -> fields.get(0).convert(each, other.fields.get(0), element))
                    .toArray();
        } else if (value instanceof Map<?, ?> from) {
            Map<Integer, @Nullable Object> to = new TreeMap<>();
            for (FieldSpec field : other.fields) {
                Type type =
                        Objects.requireNonNull(((TaggedFields) target).fields().get(field.tag)).type;
                counterpart(field)
                        .filter(own -> from.containsKey(own.tag))
                        .ifPresent(own -> to.put(field.tag, own.convert(from.get(own.tag), field, type)));
            }
            return to;
        }
        return value;
    }

    /** A compact length is one more than the number of elements. */
    private static @Nullable Object zero(Type type) {
        if (type instanceof Schema schema && !type.isNullable()) {
            Struct struct = new Struct(schema);
            Stream.of(schema.fields()).forEach(field -> struct.set(field, zero(field.def.type)));
            return struct;
        }
        boolean compact = type.isArray() || type.toString().startsWith("COMPACT");
        return type.read(ByteBuffer.allocate(2 * Long.BYTES).put(0, (byte) (compact && !type.isNullable() ? 1 : 0)));
    }
}
