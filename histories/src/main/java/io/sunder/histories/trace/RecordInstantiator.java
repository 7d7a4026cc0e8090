package io.sunder.histories.trace;

import java.lang.reflect.Constructor;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.StdValueInstantiator;
import tools.jackson.databind.module.SimpleModule;

/**
 * Creates records through {@link Constructor#newInstance}. Jackson uses {@code MethodHandle.invokeWithArguments}, which
 * adapts the handle on every call, and takes a third of the time to parse a trace.
 */
final class RecordInstantiator extends StdValueInstantiator {
    private final Constructor<?> constructor;

    private RecordInstantiator(StdValueInstantiator standard, Constructor<?> constructor) {
        super(standard);
        this.constructor = constructor;
        constructor.setAccessible(true);
    }

    /** Returns a module that makes a mapper use this class. */
    static JacksonModule module() {
        return new SimpleModule("records").setDeserializerModifier(new Installer());
    }

    @Override
    public Object createFromObjectWith(DeserializationContext context, Object[] arguments) {
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw rewrapCtorProblem(context, e);
        }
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
    }
}
