package io.sunder.simulator.testing;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Sends test methods to the one {@link RemoteJvm} that all tests share. */
final class SimulatorExtension implements InvocationInterceptor {
    private static final int SEEDS_OF_A_COMPARISON = 5;

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        Method method = call.getExecutable();
        int seeds = 0;
        if (method.isAnnotationPresent(RealAndSimulated.class)) {
            invocation.proceed();
            seeds = SEEDS_OF_A_COMPARISON;
        } else {
            invocation.skip();
            if (method.isAnnotationPresent(InSimulation.class)) {
                seeds = method.getAnnotation(InSimulation.class).seeds();
            }
        }
        List<String> request = new ArrayList<>(
                List.of(context.getRequiredTestClass().getName(), method.getName(), Integer.toString(seeds)));
        call.getArguments().forEach(directory -> request.add(directory.toString()));
        context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(RemoteJvm.class, type -> new RemoteJvm(), RemoteJvm.class)
                .run(request);
    }
}
