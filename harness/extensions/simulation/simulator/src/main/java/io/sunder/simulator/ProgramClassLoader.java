package io.sunder.simulator;

import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.shim.ProcessLog;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads the rewritten jars of a program, apart from the class path. All processes and simulations that run the program
 * should share one loader, so that its code is compiled only once.
 */
public final class ProgramClassLoader extends URLClassLoader {
    /** The only part of the simulator that each loader defines itself, because it extends a class of the program. */
    private static final String SLF4J_BINDING = ProcessLog.class.getPackageName() + ".slf4j.";

    private final List<String> sharedPrefixes;

    /** {@code sharedPrefixes} selects the classes that come from the class path, in addition to the simulator's. */
    public ProgramClassLoader(List<Path> rewrittenJars, List<String> sharedPrefixes) {
        super(
                Stream.concat(rewrittenJars.stream(), Stream.of(RewriteCache.location(ProgramClassLoader.class)))
                        .map(ProgramClassLoader::url)
                        .toArray(URL[]::new),
                ClassLoader.getPlatformClassLoader());
        this.sharedPrefixes = Stream.concat(
                        Stream.of(ProgramClassLoader.class.getPackageName() + "."), sharedPrefixes.stream())
                .toList();
    }

    /** Adds a rewritten jar to the end of the class path, unless it is there already. Does not affect a simulation. */
    public void append(Path rewrittenJar) {
        Isolation.enterInitializer();
        try {
            addURL(url(rewrittenJar));
        } finally {
            Isolation.exitInitializer();
        }
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(jar + " has no URL", e);
        }
    }

    /** A class is loaded only once in a JVM, so loading must not affect the simulation that happens to cause it. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Isolation.enterInitializer();
        try {
            for (String prefix : sharedPrefixes) {
                if (name.startsWith(prefix) && !name.startsWith(SLF4J_BINDING)) {
                    return ClassLoader.getSystemClassLoader().loadClass(name);
                }
            }
            return super.loadClass(name, resolve);
        } finally {
            Isolation.exitInitializer();
        }
    }
}
