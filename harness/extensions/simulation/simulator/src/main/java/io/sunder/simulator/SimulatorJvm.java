package io.sunder.simulator;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.kernel.StaticFields;
import io.sunder.simulator.net.SimulatedSelectorProvider;
import io.sunder.simulator.shim.RuntimeShim;
import java.io.File;
import java.io.IOException;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts and initializes a JVM in which simulations can run. */
public final class SimulatorJvm {
    /** Everything that would otherwise depend on the machine, its user, or the state of the JIT compiler. */
    private static final List<String> FIXED_OPTIONS = List.of(
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=2", // every identity hash code is 1
            "-XX:ActiveProcessorCount=2",
            "-XX:-OmitStackTraceInFastThrow",
            "-Duser.timezone=UTC",
            "-Duser.language=en",
            "-Duser.country=US",
            "-Dfile.encoding=UTF-8",
            "-Djava.net.preferIPv4Stack=true",
            "-Djdk.net.hosts.file=/dev/null",
            "-Dhttp.keepAlive=false"); // the cache of idle connections would outlive a simulation

    private SimulatorJvm() {}

    /**
     * Returns the beginning of the command that starts the JVM. The caller appends options, a main class and arguments.
     * The main method must call {@link #initialize}.
     *
     * @param classPath rewritten jars; the simulator itself is added
     */
    public static List<String> command(SimulatorJdk jdk, RewriteCache cache, List<Path> classPath) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(jdk.home().resolve("bin/java").toString()));
        command.add("--patch-module=java.base=" + cache.patchedJdk(jdk));
        command.add("--add-exports=java.base/" + Fiber.class.getPackageName() + "=ALL-UNNAMED");
        command.add("-Xshare:off"); // class data sharing does not support patched modules
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.add("--enable-native-access=ALL-UNNAMED");
        command.add("-D" + SelectorProvider.class.getName() + "=" + SimulatedSelectorProvider.class.getName());
        command.addAll(FIXED_OPTIONS);
        command.add("-cp");
        command.add(Stream.concat(Stream.of(RewriteCache.location(SimulatorJvm.class)), classPath.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator)));
        return command;
    }

    /**
     * Patches the running JDK for a caller that cannot read it. Prints its version, and then its {@link #command} with
     * one argument in each line.
     *
     * @param arguments the directory of the cache, followed by the rewritten jars
     */
    public static void main(String[] arguments) throws IOException {
        Optional<SimulatorJdk> jdk = SimulatorJdk.find();
        if (jdk.isEmpty()) {
            System.err.println("it has Java " + Runtime.version());
            System.exit(1);
        }
        RewriteCache cache = new RewriteCache(Path.of(arguments[0]), step -> {});
        List<Path> classPath = Stream.of(arguments).skip(1).map(Path::of).toList();
        System.out.println(jdk.orElseThrow().version());
        command(jdk.orElseThrow(), cache, classPath).forEach(System.out::println);
    }

    /**
     * Prepares this JVM before its first simulation. From then on, it has no real network.
     *
     * @param restoredFields see {@link StaticFields#restoreMatching}
     */
    public static void initialize(Predicate<String> restoredFields) throws IOException {
        StaticFields.restoreMatching(restoredFields);
        SimulatedSelectorProvider.installSocketFactories();
        RuntimeShim.redirectStandardStreams();
    }
}
