package io.sunder.harness.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Runs a tool of an older Kafka that has only a main method, and keeps it from ending the JVM. */
final class ExitingTool extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final String EXIT = "org.apache.kafka.common.utils.Exit";

    /**
     * Whether the current thread runs a tool. Kafka's exit procedure is static, and simulated nodes share their
     * classes, so it is never reset: another node may still be running its tool.
     */
    private static final ThreadLocal<Boolean> IN_TOOL = ThreadLocal.withInitial(() -> false);

    private final int code;

    private ExitingTool(int code) {
        this.code = code;
    }

    /** Returns the tool's exit code. */
    static int run(String className, String[] arguments) throws ReflectiveOperationException {
        Class<?> exit = Class.forName(EXIT);
        Class<?> procedure = Class.forName(EXIT + "$Procedure");
        Object throwing = Proxy.newProxyInstance(
                procedure.getClassLoader(), new Class<?>[] {procedure}, (proxy, method, values) -> {
                    if (!IN_TOOL.get()) {
                        System.exit((Integer) values[0]);
                    }
                    throw new ExitingTool((Integer) values[0]);
                });
        exit.getMethod("setExitProcedure", procedure).invoke(null, throwing);
        IN_TOOL.set(true);
        try {
            Class.forName(className).getMethod("main", String[].class).invoke(null, (Object) arguments);
            return 0;
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof ExitingTool exited) {
                return exited.code;
            }
            throw e;
        } finally {
            IN_TOOL.remove();
        }
    }
}
