package io.sunder.extension.simulation.runtime;

import io.sunder.simulator.RewriteCache;
import io.sunder.simulator.kernel.SimulationProbe;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Gives each simulation of a worker a {@link SimulationProbe} whose class is not on the worker's class path. */
public final class WorkerProbe {
    private static final String CLASS = "sunder.probe.class";
    private static final String LOCATION = "sunder.probe.location";

    private final Optional<Class<? extends SimulationProbe>> type;

    /** Loads the class that the options of this JVM name, if any. */
    WorkerProbe() throws IOException {
        String name = System.getProperty(CLASS);
        type = name == null ? Optional.empty() : Optional.of(load(name, Path.of(System.getProperty(LOCATION))));
    }

    /**
     * Returns the JVM options that make a worker use a probe.
     *
     * @param type has a public constructor that takes the run directory, and uses only the JDK and the simulator
     */
    public static List<String> jvmOptions(Class<? extends SimulationProbe> type) {
        return List.of("-D" + CLASS + "=" + type.getName(), "-D" + LOCATION + "=" + RewriteCache.location(type));
    }

    private static Class<? extends SimulationProbe> load(String name, Path location) throws IOException {
        try {
            return new URLClassLoader(new URL[] {location.toUri().toURL()})
                    .loadClass(name)
                    .asSubclass(SimulationProbe.class);
        } catch (ClassNotFoundException e) {
            throw new IOException(location + " does not contain the probe " + name, e);
        }
    }

    Optional<SimulationProbe> create(Path runDirectory) {
        return type.map(probe -> {
            try {
                return probe.getConstructor(Path.class).newInstance(runDirectory);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the probe " + probe.getName() + " cannot be created", e);
            }
        });
    }
}
