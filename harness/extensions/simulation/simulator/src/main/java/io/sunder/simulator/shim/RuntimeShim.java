package io.sunder.simulator.shim;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.kernel.BusyLoop;
import io.sunder.simulator.kernel.SimulatedThread;
import io.sunder.simulator.kernel.Simulation;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import javax.management.MBeanServer;
import org.jspecify.annotations.Nullable;

/** Confines to one simulated process what would otherwise affect the whole JVM. */
public final class RuntimeShim {
    private static final int PROCESSORS = 2;

    /** Accepts every registration and holds no MBean, because processes would overwrite each other's. */
    private static final MBeanServer EMPTY_MBEAN_SERVER = (MBeanServer) Proxy.newProxyInstance(
            RuntimeShim.class.getClassLoader(),
            new Class<?>[] {MBeanServer.class},
            (proxy, method, arguments) -> emptyValue(method.getReturnType()));

    private RuntimeShim() {}

    private static @Nullable Object emptyValue(Class<?> type) {
        if (type == boolean.class) {
            return false;
        }
        return type == Set.class ? Set.of() : null;
    }

    /** Sends {@link System#out} and {@link System#err} of simulated threads to the output of their process. */
    public static void redirectStandardStreams() {
        System.setOut(perProcess(System.out));
        System.setErr(perProcess(System.err));
    }

    private static PrintStream perProcess(PrintStream outside) {
        OutputStream router = new OutputStream() {
            private PrintStream target() {
                return Fiber.running() instanceof SimulatedThread thread
                        ? thread.process().spec().output()
                        : outside;
            }

            @Override
            public void write(int value) {
                target().write(value);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                target().write(bytes, offset, length);
            }

            @Override
            public void flush() {
                target().flush();
            }
        };
        return new PrintStream(router, true, StandardCharsets.UTF_8);
    }

    @Hook("java/lang/System.exit(I)V")
    public static void exit(int status) {
        exit(Runtime.getRuntime(), status);
    }

    @Hook("java/lang/Runtime.exit(I)V")
    public static void exit(Runtime runtime, int status) {
        if (Fiber.running() instanceof SimulatedThread thread) {
            thread.process().exit(status);
        }
        runtime.exit(status);
    }

    @Hook("java/lang/Runtime.halt(I)V")
    public static void halt(Runtime runtime, int status) {
        if (Fiber.running() instanceof SimulatedThread thread) {
            thread.process().halt(status);
        }
        runtime.halt(status);
    }

    /** A hook of a class initializer is dropped, because it would exist only in the JVM's first simulation. */
    @Hook("java/lang/Runtime.addShutdownHook(Ljava/lang/Thread;)V")
    public static void addShutdownHook(Runtime runtime, Thread hook) {
        if (Fiber.running() instanceof SimulatedThread thread
                && !thread.isolation().isInitializing()) {
            thread.process().shutdownHooks().add(hook);
        }
    }

    @Hook("java/lang/Runtime.removeShutdownHook(Ljava/lang/Thread;)Z")
    public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
        return Fiber.running() instanceof SimulatedThread thread
                && thread.process().shutdownHooks().remove(hook);
    }

    @Hook("java/lang/Thread.onSpinWait()V")
    public static void onSpinWait() {
        if (Fiber.running() instanceof SimulatedThread thread) {
            thread.spin(BusyLoop.Work.POLL);
        }
    }

    /** Programs size their thread pools by this number, so it must not depend on the options of the JVM. */
    @Hook("java/lang/Runtime.availableProcessors()I")
    public static int availableProcessors() {
        return PROCESSORS;
    }

    @Hook("java/lang/ProcessBuilder.start()Ljava/lang/Process;")
    public static Process start(ProcessBuilder builder) throws IOException {
        if (Fiber.running() != null) {
            throw Simulation.current()
                    .unsupported(
                            "external programs, such as " + builder.command().get(0));
        }
        return builder.start();
    }

    @Hook("java/lang/management/ManagementFactory.getPlatformMBeanServer()Ljavax/management/MBeanServer;")
    public static MBeanServer platformMBeanServer() {
        return EMPTY_MBEAN_SERVER;
    }
}
