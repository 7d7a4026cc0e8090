package io.sunder.broker.junit;

import io.sunder.broker.server.EmbeddedBroker;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts the broker of the nearest {@link WithBroker} on first use. JUnit's extension store closes it. */
final class BrokerExtension implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == EmbeddedBroker.class;
    }

    @Override
    @SuppressWarnings("deprecation") // the replacement method does not exist in JUnit 5
    public EmbeddedBroker resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Optional<WithBroker> annotation = AnnotationSupport.findAnnotation(context.getElement(), WithBroker.class);
        if (annotation.isEmpty()) {
            return resolveParameter(parameter, context.getParent().orElseThrow());
        }
        Map<String, String> overrides = new HashMap<>();
        for (String line : annotation.get().value()) {
            String[] pair = line.split("=", 2);
            if (pair.length != 2) {
                throw new ParameterResolutionException("@WithBroker takes KEY=VALUE, not '" + line + "'");
            }
            overrides.put(pair[0].strip(), pair[1].strip());
        }
        return context.getStore(ExtensionContext.Namespace.create(BrokerExtension.class))
                .getOrComputeIfAbsent(
                        context.getUniqueId(), id -> EmbeddedBroker.start(overrides), EmbeddedBroker.class);
    }
}
