package io.sunder.histories.history;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/** Reads a {@link StrictJson.Row} from the array of its components, or from an object as usual. */
final class RowDeserializer extends DelegatingDeserializer {
    private final Constructor<?> constructor;
    private SettableBeanProperty[] components = {};

    RowDeserializer(ValueDeserializer<?> ofObjects) {
        super(ofObjects);
        this.constructor = ofObjects.handledType().getDeclaredConstructors()[0];
        constructor.setAccessible(true);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> ofObjects) {
        return new RowDeserializer(ofObjects);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        if (!parser.isExpectedStartArrayToken()) {
            return super.deserialize(parser, context);
        }
        SettableBeanProperty[] fields = components();
        Object[] arguments = new Object[fields.length];
        int count = 0;
        for (; parser.nextToken() != JsonToken.END_ARRAY; count++) {
            if (count < fields.length) {
                arguments[count] = fields[count].deserialize(parser, context);
            } else {
                parser.skipChildren();
            }
        }
        if (count < fields.length) {
            throw DatabindException.from(context, "must have " + fields.length + " elements, found " + count);
        }
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            return context.handleInstantiationProblem(handledType(), null, e);
        }
    }

    /** Jackson resolves the components only after it has created this object. */
    private synchronized SettableBeanProperty[] components() {
        if (components.length == 0) {
            List<SettableBeanProperty> all = new ArrayList<>();
            ((BeanDeserializerBase) getDelegatee()).creatorProperties().forEachRemaining(all::add);
            all.sort(Comparator.comparingInt(SettableBeanProperty::getCreatorIndex));
            components = all.toArray(SettableBeanProperty[]::new);
        }
        return components;
    }
}
