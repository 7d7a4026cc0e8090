package io.sunder.simulator.application;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.ProcessSpec;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.nio.channels.Channel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a JVM of its own would give a program.
 *
 * @param stableDirectory a path that is the same in every simulation, and a link to a directory that is not
 * @param drivers its registered JDBC drivers
 */
public record JavaProcess(
        Map<String, String> environment, Properties properties, Path stableDirectory, List<Driver> drivers) {

    /**
     * Starts a command as a process of the current simulation, on the loopback address.
     *
     * @param stableDirectory gets the temporary files; its parent gets the unpacked jars of all simulations
     */
    public static SimulatedProcess start(
            String name, JavaCommand command, Map<String, String> environment, PrintStream output, Path stableDirectory)
            throws IOException {
        JavaCommand java = command.unpacked(stableDirectory.resolveSibling(""));
        ApplicationClasses classes = ApplicationClasses.forOneStart(java);
        Properties properties = (Properties) System.getProperties().clone();
        properties.put(
                "java.io.tmpdir",
                Files.createDirectories(stableDirectory.resolve("application/tmp"))
                        .toString());
        properties.put(
                "java.class.path", java.classPath().stream().map(Path::toString).collect(Collectors.joining(":")));
        properties.put("sun.java.command", java.mainClass());
        properties.putAll(java.properties());

        InetAddress loopback = InetAddress.getLoopbackAddress();
        ProcessSpec spec = new ProcessSpec(name, loopback, Map.of("localhost", loopback), output, classes, false);
        SimulatedProcess process =
                Simulation.current().start(spec, () -> runMain(classes, java.mainClass(), java.arguments()));
        JavaProcess own = new JavaProcess(new TreeMap<>(environment), properties, stableDirectory, new ArrayList<>());
        process.local(JavaProcess.class, JavaProcess.class, () -> own);
        onExit(process, classes);
        return process;
    }

    /** Runs the main method of a class, and throws what that throws. */
    public static void runMain(ClassLoader classes, String mainClass, List<String> arguments) throws Exception {
        Method main = classes.loadClass(mainClass).getMethod("main", String[].class);
        main.setAccessible(true);
        try {
            main.invoke(null, (Object) arguments.toArray(String[]::new));
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (Exception) e.getCause();
        }
    }

    /** Returns the calling process, or this JVM if the caller is not a thread of an application. */
    static JavaProcess current() {
        Supplier<JavaProcess> jvm =
                () -> new JavaProcess(Map.of(), System.getProperties(), Path.of("/"), new ArrayList<>());
        return Fiber.running() == null
                ? jvm.get()
                : SimulatedProcess.current().local(JavaProcess.class, JavaProcess.class, jvm);
    }

    /** Closes a resource of this JVM when a process exits, without affecting the simulation. */
    static void onExit(SimulatedProcess process, AutoCloseable resource) {
        process.closeOnExit(new Channel() {
            @Override
            public boolean isOpen() {
                return true;
            }

            @Override
            public void close() throws IOException {
                Isolation.enterInitializer();
                try {
                    resource.close();
                } catch (Exception e) {
                    throw new IOException(e);
                } finally {
                    Isolation.exitInitializer();
                }
            }
        });
    }
}
