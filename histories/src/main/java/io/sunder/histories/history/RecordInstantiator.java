package io.sunder.histories.history;

import io.sunder.histories.history.StrictJson.Minimum;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import tools.jackson.databind.deser.std.StdValueInstantiator;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanAsArraySerializer;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * Creates records for {@link StrictJson}, and applies its rules for missing fields and minimums. It calls {@link
 * Constructor#newInstance}, because Jackson's {@code MethodHandle.invokeWithArguments} adapts the handle on every call,
 * and takes a third of the time to parse a trace.
 */
final class RecordInstantiator extends StdValueInstantiator {
    private final Constructor<?> constructor;
    private volatile @Nullable Minimum[] minimums = {};

    private RecordInstantiator(StdValueInstantiator standard, Constructor<?> constructor) {
        super(standard);
        this.constructor = constructor;
        constructor.setAccessible(true);
    }

    /** Returns a module that makes a mapper use this class. */
    static JacksonModule module() {
        return new SimpleModule("records")
                .setDeserializerModifier(new Installer())
                .setSerializerModifier(new RowWriter());
    }

    @Override
    public Object createFromObjectWith(
            DeserializationContext context, SettableBeanProperty[] fields, PropertyValueBuffer values) {
        Object[] arguments = new Object[fields.length];
        for (int i = 0; i < fields.length; i++) {
            SettableBeanProperty field = fields[i];
            arguments[i] = values.hasParameter(field) ? values.getParameter(context, field) : absent(context, field);
            Minimum minimum = minimums(fields)[i];
            if (minimum != null && lowest(arguments[i]) < minimum.value()) {
                throw DatabindException.from(
                                context, "must be at least " + minimum.value() + ", found " + lowest(arguments[i]))
                        .prependPath(getValueClass(), field.getName());
            }
        }
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw rewrapCtorProblem(context, e);
        }
    }

    /** The fields are the same in each call, and looking up their annotations takes longer than parsing them. */
    private @Nullable Minimum[] minimums(SettableBeanProperty[] fields) {
        if (minimums.length != fields.length) {
            minimums = Stream.of(fields)
                    .map(field -> field.getAnnotation(Minimum.class))
                    .toArray(Minimum[]::new);
        }
        return minimums;
    }

    private Object absent(DeserializationContext context, SettableBeanProperty field) {
        String defaultJson = field.getMetadata().getDefaultValue();
        if (defaultJson != null) {
            return StrictJson.MAPPER.readValue(defaultJson, field.getType());
        } else if (field.getType().isReferenceType() || field.getAnnotation(OmittedIfEmpty.class) != null) {
            return field.getValueDeserializer().getEmptyValue(context);
        }
        throw DatabindException.from(context, "is missing").prependPath(getValueClass(), field.getName());
    }

    private static long lowest(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().mapToLong(RecordInstantiator::lowest).min().orElse(Long.MAX_VALUE);
        } else if (value instanceof Optional<?> optional) {
            return lowest(optional.stream().toList());
        }
        return value instanceof OptionalLong number ? number.orElse(Long.MAX_VALUE) : ((Number) value).longValue();
    }

    private static final class Installer extends ValueDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config, BeanDescription.Supplier bean, BeanDeserializerBuilder builder) {
            if (builder.getValueInstantiator() instanceof StdValueInstantiator standard
                    && standard.canCreateFromObjectWith()
                    && standard.getWithArgsCreator().getMember() instanceof Constructor<?> constructor) {
                builder.setValueInstantiator(new RecordInstantiator(standard, constructor));
            }
            return builder;
        }

        @Override
        public ValueDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> standard) {
            return bean.getBeanClass().isAnnotationPresent(StrictJson.Row.class)
                    ? new RowDeserializer(standard)
                    : standard;
        }
    }

    private static final class RowWriter extends ValueSerializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public ValueSerializer<?> modifySerializer(
                SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> standard) {
            return bean.getBeanClass().isAnnotationPresent(StrictJson.Row.class)
                    ? BeanAsArraySerializer.construct((BeanSerializerBase) standard)
                    : standard;
        }
    }
}
